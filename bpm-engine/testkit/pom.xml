<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>bpm-engine</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>engine-testkit</artifactId>
  <name>Chancery :: engine-testkit</name>
  <description>Engines, ledgers and databases for the tests of all modules, and for the benchmarks.</description>

  <dependencies>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>engine-workbench</artifactId>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>testkit</artifactId>
    </dependency>
    <!-- Provided: a test that needs one has it, and the benchmarks use this module without them. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.tomcat.embed</groupId>
      <artifactId>tomcat-embed-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>ledger-raft</artifactId>
      <type>test-jar</type>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
