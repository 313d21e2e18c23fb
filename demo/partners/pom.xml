<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>demo</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>demo-partners</artifactId>
  <name>Chancery :: demo-partners</name>
  <description>Connects a demo to the simulated bank and to the other deployments of a demo federation.</description>

  <dependencies>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>demo-office</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-autoconfigure</artifactId>
    </dependency>
    <!-- Each configuration applies only if its feature is installed. -->
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>accounts</artifactId>
      <version>${project.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>attestations</artifactId>
      <version>${project.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>exchange</artifactId>
      <version>${project.version}</version>
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>
