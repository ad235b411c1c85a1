<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Byline</short>
  <description>Article locks for a newsroom. Allows traffic between Byline's daemons, and their discovery by multicast DNS.</description>
  <port protocol="tcp" port="7947"/>
  <port protocol="udp" port="7947"/>
  <port protocol="udp" port="5353"/>
</service>
