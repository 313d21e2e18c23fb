<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.1.1</version>
    <relativePath/>
  </parent>

  <groupId>org.chancery</groupId>
  <artifactId>chancery</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Chancery</name>
  <description>Public services as BPMN processes on a quorum-committed, tamper-evident ledger.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <modules>
    <module>testkit</module>
    <module>ledger-raft</module>
    <module>rules</module>
    <module>bpm-engine</module>
    <module>process-models</module>
    <module>twin-console</module>
    <module>features</module>
    <module>distribution</module>
    <module>perf</module>
  </modules>

  <properties>
    <revision>1.0.0</revision>
    <java.version>21</java.version>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>

    <tomcat.version>11.0.27</tomcat.version>
    <jersey.version>3.1.11</jersey.version>
    <operaton.version>1.0.3</operaton.version>
    <ratis.version>3.3.0</ratis.version>
    <bouncycastle.version>1.86</bouncycastle.version>
    <jagged.version>1.0.0</jagged.version>
    <canonicalization.version>1.1</canonicalization.version>
    <picocli.version>4.7.7</picocli.version>
    <zstd.version>1.5.7-4</zstd.version>
    <jsqlparser.version>5.4</jsqlparser.version>
    <openhtmltopdf.version>1.1.65</openhtmltopdf.version>
    <jsoup.version>1.22.2</jsoup.version>
    <json-schema.version>3.0.6</json-schema.version>
    <jena.version>6.0.0</jena.version>
    <jts.version>1.20.0</jts.version>
    <kie.version>10.2.0</kie.version>
    <re2j.version>1.8</re2j.version>
    <cron-utils.version>9.2.1</cron-utils.version>
    <hivemq-client.version>1.4.2</hivemq-client.version>
    <springdoc.version>3.1.0</springdoc.version>
    <archunit.version>1.5.0</archunit.version>
    <playwright.version>1.62.0</playwright.version>
    <axe.version>4.11.3</axe.version>

    <!-- The three Vaadin components have different versions because no single release resolves completely. Use one
         version as soon as one does (ADR 0003). -->
    <vaadin.spring.version>25.2.5</vaadin.spring.version>
    <vaadin.flow.version>25.2.6</vaadin.flow.version>
    <vaadin.components.version>25.2.2</vaadin.components.version>

    <!-- Tests are short and share few cores: the optimizing compiler would cost them more than it saves. -->
    <test.jvm>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m ${test.memory} ${test.keys}</test.jvm>
    <!-- A small young generation reuses memory. In a virtual machine, touching a new gigabyte can take two seconds. -->
    <test.memory>${test.classes} -XX:+UseParallelGC -XX:MaxNewSize=256m -XX:MetaspaceSize=256m ${test.pages} "-Djava.io.tmpdir=${test.folder}"</test.memory>
    <test.pages/>
    <!-- Each short test JVM loads tens of thousands of classes. DistributionIT runs the product with verification. -->
    <test.classes>-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</test.classes>
    <!-- ./chancery test uses an in-memory directory if there is enough space. -->
    <test.folder>${java.io.tmpdir}</test.folder>
    <!-- Test JVMs per module. Two modules are tested at a time, and each JVM spends ten CPU seconds on warming up. -->
    <test.forks>1</test.forks>
    <!-- Key derivation for temporary key stores took a quarter of the time of tests that start nodes. -->
    <test.keys>-Dkeystore.pkcs12.keyPbeIterationCount=1 -Dkeystore.pkcs12.certPbeIterationCount=1 -Dkeystore.pkcs12.macIterationCount=1</test.keys>
    <!-- Which tests run, as a JUnit tag expression. This is the fast tier; the suite profiles below change it. -->
    <test.tags>!(browser | accessibility | postgres | cluster | faults | interop | benchmark)</test.tags>
    <!-- Which of bpm-engine's tests run a second time, on PostgreSQL. -->
    <test.postgres.tags>database-fast &amp; ${test.tags}</test.postgres.tags>
    <!-- The features repeat tests on PostgreSQL only in the suites below, and otherwise start no JVM to look for any. -->
    <test.postgres.skip>true</test.postgres.skip>
    <test.reports>${maven.multiModuleProjectDirectory}/target/test-reports/${project.artifactId}</test.reports>
    <test.access>-XX:+EnableDynamicAgentLoading --enable-native-access=ALL-UNNAMED</test.access>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Order matters: the first declaration of an artifact wins. -->
      <dependency>
        <groupId>com.vaadin</groupId>
        <artifactId>vaadin-spring</artifactId>
        <version>${vaadin.spring.version}</version>
      </dependency>
      <dependency>
        <groupId>com.vaadin</groupId>
        <artifactId>flow-bom</artifactId>
        <version>${vaadin.flow.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.vaadin</groupId>
        <artifactId>vaadin-bom</artifactId>
        <version>${vaadin.components.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.operaton.bpm</groupId>
        <artifactId>operaton-bom</artifactId>
        <version>${operaton.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.operaton.bpm</groupId>
        <artifactId>operaton-engine-rest-core</artifactId>
        <version>${operaton.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-grpc</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-client</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-metrics-default</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>com.exceptionfactory.jagged</groupId>
        <artifactId>jagged-framework</artifactId>
        <version>${jagged.version}</version>
      </dependency>
      <dependency>
        <groupId>com.exceptionfactory.jagged</groupId>
        <artifactId>jagged-x25519</artifactId>
        <version>${jagged.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.erdtman</groupId>
        <artifactId>java-json-canonicalization</artifactId>
        <version>${canonicalization.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.luben</groupId>
        <artifactId>zstd-jni</artifactId>
        <version>${zstd.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.jsqlparser</groupId>
        <artifactId>jsqlparser</artifactId>
        <version>${jsqlparser.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
      </dependency>
      <dependency>
        <groupId>com.deque.html.axe-core</groupId>
        <artifactId>playwright</artifactId>
        <version>${axe.version}</version>
      </dependency>
      <dependency>
        <groupId>org.chancery</groupId>
        <artifactId>testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.chancery</groupId>
        <artifactId>ledger-raft</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.chancery</groupId>
        <artifactId>ledger-raft</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.chancery</groupId>
        <artifactId>rules</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.chancery</groupId>
        <artifactId>rules</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.chancery</groupId>
        <artifactId>bpm-engine</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.chancery</groupId>
        <artifactId>bpm-engine</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.chancery</groupId>
        <artifactId>process-models</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.chancery</groupId>
        <artifactId>registers-engine</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.chancery</groupId>
        <artifactId>twin-console</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.chancery</groupId>
        <artifactId>twin-console</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <!-- An independent mail server; Apache-2.0 -->
        <groupId>com.icegreen</groupId>
        <artifactId>greenmail</artifactId>
        <version>2.1.13</version>
        <scope>test</scope>
        <exclusions>
          <!-- the same classes as angus-mail -->
          <exclusion>
            <groupId>org.eclipse.angus</groupId>
            <artifactId>jakarta.mail</artifactId>
          </exclusion>
          <exclusion>
            <groupId>junit</groupId>
            <artifactId>junit</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>${test.jvm}</argLine>
          <forkCount>${test.forks}</forkCount>
          <systemPropertyVariables>
            <chancery.fork>fork-${surefire.forkNumber}</chancery.fork>
            <chancery.tools.declared>true</chancery.tools.declared>
            <chancery.reports>${test.reports}</chancery.reports>
          </systemPropertyVariables>
          <groups>${test.tags}</groups>
          <reportsDirectory>${test.reports}/integration</reportsDirectory>
          <summaryFile>${test.reports}/integration/failsafe-summary.xml</summaryFile>
          <runOrder>alphabetical</runOrder>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <palantirJavaFormat>
              <version>2.103.0</version>
            </palantirJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>check</goal>
            </goals>
            <phase>verify</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <configuration>
            <release>${java.version}</release>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial,-classfile,-options</arg>
              <arg>-parameters</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <configuration>
            <runOrder>alphabetical</runOrder>
            <forkCount>${test.forks}</forkCount>
            <trimStackTrace>true</trimStackTrace>
            <argLine>${test.access} ${test.jvm}</argLine>
            <systemPropertyVariables>
              <!-- Tool.path() rejects a tool that the running test has not declared with @Requires. -->
              <chancery.tools.declared>true</chancery.tools.declared>
              <chancery.reports>${test.reports}</chancery.reports>
            </systemPropertyVariables>
            <groups>${test.tags}</groups>
            <reportsDirectory>${test.reports}/unit</reportsDirectory>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <!-- -Dsuite=NAME runs one slow suite. The next two profiles override this one. -->
      <id>suite</id>
      <activation>
        <property>
          <name>suite</name>
        </property>
      </activation>
      <properties>
        <!-- The tests of slow suites often wait, so a second JVM pays. -->
        <test.forks>2</test.forks>
        <test.tags>${suite}</test.tags>
        <test.postgres.tags>none() &amp; any()</test.postgres.tags>
      </properties>
    </profile>
    <profile>
      <!-- Also repeats every database-dependent test on PostgreSQL. -->
      <id>suite-postgres</id>
      <activation>
        <property>
          <name>suite</name>
          <value>postgres</value>
        </property>
      </activation>
      <properties>
        <test.postgres.tags>database</test.postgres.tags>
        <test.postgres.skip>false</test.postgres.skip>
      </properties>
    </profile>
    <profile>
      <!-- The fast tier and all slow suites, each test once. -->
      <id>suite-all</id>
      <activation>
        <property>
          <name>suite</name>
          <value>all</value>
        </property>
      </activation>
      <properties>
        <test.tags>!benchmark</test.tags>
        <test.postgres.tags>database</test.postgres.tags>
        <test.postgres.skip>false</test.postgres.skip>
      </properties>
    </profile>
    <profile>
      <!-- Page faults are expensive, especially in a virtual machine. -->
      <id>linux</id>
      <activation>
        <os>
          <name>Linux</name>
        </os>
      </activation>
      <properties>
        <test.pages>-XX:+UseTransparentHugePages -Xlog:pagesize=off</test.pages>
      </properties>
    </profile>
  </profiles>
</project>
