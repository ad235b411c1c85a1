<?xml version="1.0" encoding="UTF-8"?>
<description xmlns="http://openoffice.org/extensions/description/2006">
  <identifier value="org.byline.libreoffice"/>
  <version value="1"/>
  <display-name>
    <name lang="en">Byline</name>
  </display-name>
</description>
