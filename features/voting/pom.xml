<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>features</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>voting</artifactId>
  <name>Chancery :: voting</name>
  <description>Verifiable elections with secret ballots, in the Belenios format.</description>

  <properties>
    <!-- Unlike other modules, keep the optimizing compiler: only it has the fast code for BigInteger. -->
    <test.jvm>${test.memory} ${test.keys}</test.jvm>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>registers-engine</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
    </dependency>
  </dependencies>
</project>
