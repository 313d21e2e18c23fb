<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>features</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>registers</artifactId>
  <name>Chancery :: registers</name>
  <description>Typed, bitemporal registers that cases write and witnesses check.</description>

  <properties>
    <test.elsewhere>${test.together}</test.elsewhere>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>registers-engine</artifactId>
    </dependency>
    <dependency>
      <!-- An independent decoder for the QR codes of documents; Apache-2.0 -->
      <groupId>com.google.zxing</groupId>
      <artifactId>core</artifactId>
      <version>${zxing.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
