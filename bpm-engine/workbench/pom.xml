<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>bpm-engine</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>engine-workbench</artifactId>
  <name>Chancery :: engine-workbench</name>
  <description>Drafts, scenarios, sandboxes, backtests and releases.</description>

  <dependencies>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>engine-core</artifactId>
    </dependency>
  </dependencies>
</project>
