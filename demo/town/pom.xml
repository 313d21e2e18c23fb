<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>features</artifactId>
    <version>${revision}</version>
    <!-- Its tests are built like the city's. -->
    <relativePath>../../features</relativePath>
  </parent>
  <artifactId>demo-town</artifactId>
  <name>Chancery :: demo-town</name>
  <description>A generated town with simulated devices and traffic (ADR 0051), and the city's tests that need one.</description>

  <properties>
    <test.elsewhere>${test.together}</test.elsewhere>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>city</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>registers-engine</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.locationtech.jts</groupId>
      <artifactId>jts-core</artifactId>
      <version>${jts.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-autoconfigure</artifactId>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>city</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.icegreen</groupId>
      <artifactId>greenmail</artifactId>
    </dependency>
  </dependencies>
</project>
