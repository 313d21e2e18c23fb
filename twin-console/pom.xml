<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>chancery</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>twin-console</artifactId>
  <name>Chancery :: twin-console</name>
  <description>The web console, the portal, the digital twin and the application that runs them.</description>
  <packaging>pom</packaging>

  <modules>
    <module>kit</module>
    <module>screens</module>
    <module>portal</module>
    <module>app</module>
    <module>twin</module>
  </modules>
</project>
