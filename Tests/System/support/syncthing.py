"""The settings of a Syncthing in a lab host."""

# Syncthing contacts only the other lab host.
SYNCTHING = """<configuration version="36">
<folder id="articles" path="{folder}" type="sendreceive" rescanIntervalS="2" fsWatcherEnabled="true"
  fsWatcherDelayS="1"><minDiskFree unit="%">0</minDiskFree><maxConflicts>10</maxConflicts>{devices}</folder>
{devices}<gui enabled="false"/>
<options><listenAddress>tcp://10.77.0.{number}:22000</listenAddress>
<globalAnnounceEnabled>false</globalAnnounceEnabled><localAnnounceEnabled>false</localAnnounceEnabled>
<relaysEnabled>false</relaysEnabled><natEnabled>false</natEnabled><urAccepted>-1</urAccepted>
<crashReportingEnabled>false</crashReportingEnabled><autoUpgradeIntervalH>0</autoUpgradeIntervalH>
<stunKeepaliveStartS>0</stunKeepaliveStartS><reconnectionIntervalS>5</reconnectionIntervalS></options>
</configuration>"""

# Syncthing contacts nobody, and serves its API on a Unix socket.
SYNCTHING_WITHOUT_PEERS = """<configuration version="36">{folders}
<gui enabled="true"><address>{socket}</address><apikey>test</apikey></gui>
<options><listenAddress>tcp://127.0.0.1:22000</listenAddress>
<globalAnnounceEnabled>false</globalAnnounceEnabled><localAnnounceEnabled>false</localAnnounceEnabled>
<relaysEnabled>false</relaysEnabled><natEnabled>false</natEnabled><urAccepted>-1</urAccepted>
<crashReportingEnabled>false</crashReportingEnabled><autoUpgradeIntervalH>0</autoUpgradeIntervalH>
<stunKeepaliveStartS>0</stunKeepaliveStartS></options>
</configuration>"""
