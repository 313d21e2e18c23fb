<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>chancery</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>perf</artifactId>
  <name>Chancery :: perf</name>
  <description>Benchmarks and fault runs; nothing depends on it.</description>

  <dependencies>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>process-models</artifactId>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>rules</artifactId>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>registers-engine</artifactId>
    </dependency>
    <dependency>
      <!-- The benchmarks use the engine's test fixtures. -->
      <groupId>org.chancery</groupId>
      <artifactId>bpm-engine</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <!-- Only Gatling's open-source parts, so no gatling-charts-highcharts and no reports. -->
      <groupId>io.gatling</groupId>
      <artifactId>gatling-app</artifactId>
      <version>3.15.1</version>
      <exclusions>
        <exclusion>
          <!-- Only for XML checks, which we do not use. It is MPL-licensed and would replace the JDK's XPath. -->
          <groupId>net.sf.saxon</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.xmlresolver</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.gatling</groupId>
          <artifactId>gatling-jms-java</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.gatling</groupId>
          <artifactId>gatling-jdbc-java</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.gatling</groupId>
          <artifactId>gatling-redis-java</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.locationtech.jts</groupId>
      <artifactId>jts-core</artifactId>
      <version>${jts.version}</version>
    </dependency>
    <dependency>
      <!-- The city's benchmarks run on the application's class path. -->
      <groupId>org.chancery</groupId>
      <artifactId>city</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>accounts</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>alerts</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>monitors</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>access</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- It reads the shipped packs. -->
      <groupId>org.chancery</groupId>
      <artifactId>twin-console</artifactId>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- InboxBenchIT starts it, on a database that must have its features' tables. -->
      <groupId>org.chancery</groupId>
      <artifactId>distribution</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.chancery</groupId>
          <artifactId>twin-console</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>testkit</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- The JVMs of fault runs use class data sharing, which works only with jars. -->
          <classesDirectory>${project.build.directory}/${project.build.finalName}.jar</classesDirectory>
          <!-- One cluster at a time; only tests marked @Execution(CONCURRENT) run beside it. -->
          <forkCount>1</forkCount>
          <properties>
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = ${test.forks}
              junit.jupiter.execution.parallel.config.fixed.max-pool-size = ${test.forks}
            </configurationParameters>
          </properties>
          <systemPropertyVariables>
            <chancery.test.application>${project.basedir}/../distribution/target/distribution-${project.version}.jar</chancery.test.application>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- Gatling's class path, for ./chancery bench inbox. -->
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>org.chancery</excludeGroupIds>
              <outputFile>${project.build.directory}/class-path</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
