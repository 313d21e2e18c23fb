<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>features</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>monitors</artifactId>
  <name>Chancery :: monitors</name>
  <description>Early warnings on books and registers, and the queue in which clerks handle them.</description>

  <properties>
    <test.elsewhere>${test.together}</test.elsewhere>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>alerts</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>accounts</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>registers-engine</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>
</project>
