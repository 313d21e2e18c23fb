<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Ratis logs a stack trace whenever a member connects or disconnects. -->
  <logger name="org.apache.ratis" level="OFF"/>
  <!-- As in the console: it would log a stack trace for every rejected command. -->
  <logger name="org.operaton.bpm.engine.context" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
