<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Byline seats</short>
  <description>The gateway through which guests' browsers reach their seats on this machine.</description>
  <port protocol="tcp" port="7958"/>
</service>
