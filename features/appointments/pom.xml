<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>features</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>appointments</artifactId>
  <name>Chancery :: appointments</name>
  <description>Offices, their slots, and the visits that people book.</description>

  <properties>
    <test.elsewhere>${test.together}</test.elsewhere>
  </properties>
</project>
