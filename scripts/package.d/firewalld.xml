<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Byline</short>
  <description>Article locks for a newsroom. Allows traffic between Byline's daemons, their discovery by multicast DNS, and the IGMP and MLD queries that switches send before they stop forwarding multicast.</description>
  <port protocol="tcp" port="7947"/>
  <port protocol="tcp" port="7950-7957"/>
  <port protocol="udp" port="7947"/>
  <port protocol="udp" port="5353"/>
  <protocol value="igmp"/>
  <!-- MLD is part of ICMPv6, and a service cannot name single ICMP types. -->
  <protocol value="ipv6-icmp"/>
</service>
