<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>chancery</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>bpm-engine</artifactId>
  <name>Chancery :: bpm-engine</name>
  <description>The BPMN engine whose every transaction is committed by the ledger.</description>
  <packaging>pom</packaging>

  <!-- Each module uses only those above it. -->
  <modules>
    <module>printing</module>
    <module>api</module>
    <module>spi</module>
    <module>model</module>
    <module>conformance</module>
    <module>kernel</module>
    <module>core</module>
    <module>workbench</module>
    <module>testkit</module>
    <module>tests</module>
  </modules>
</project>
