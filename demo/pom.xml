<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>chancery</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>demo</artifactId>
  <name>Chancery :: demo</name>
  <description>What only the demo profile loads. See README.md.</description>
  <packaging>pom</packaging>

  <modules>
    <module>office</module>
    <module>partners</module>
    <module>town</module>
  </modules>
</project>
