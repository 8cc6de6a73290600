<configuration>
  <conversionRule conversionWord="line" class="io.hadron.server.logging.OneLineMessage"/>
  <conversionRule conversionWord="trace" class="io.hadron.server.logging.IndentedTrace"/>

  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <filter class="io.hadron.server.logging.NotReady"/>
    <filter class="io.hadron.server.logging.ClosedStream"/>
    <filter class="io.hadron.server.logging.KafkaNoise"/>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{0} %line%n%trace</pattern>
    </encoder>
  </appender>

  <logger name="io.hadron" level="INFO"/>
  <!-- The controller's library reports every step of its life; its warnings are kept. -->
  <logger name="org.apache.ratis" level="WARN"/>
  <!-- These tell every message that did not arrive, with a trace, as long as a node is away. That it is away, and
       who leads instead, is told by others; what the log could not do is an error, and still told. -->
  <logger name="org.apache.ratis.grpc.server" level="ERROR"/>
  <logger name="org.apache.ratis.server.leader.LogAppenderBase" level="ERROR"/>
  <logger name="org.apache.ratis.server.impl.FollowerInfoImpl" level="ERROR"/>
  <!-- Tells what then fails, and is told, one step further on. -->
  <logger name="org.apache.ratis.util.FileUtils" level="ERROR"/>

  <!-- These say at every attempt, with a stack trace, that a peer is away, which nodes report once. -->
  <logger name="org.apache.ratis.grpc.server.GrpcLogAppender" level="ERROR"/>
  <logger name="org.apache.ratis.grpc.server.GrpcServerProtocolService" level="ERROR"/>
  <logger name="org.apache.ratis.grpc.server.GrpcClientProtocolService" level="ERROR"/>
  <logger name="org.apache.ratis.util.JvmPauseMonitor" level="ERROR"/>
  <!-- Of connections that are given up while the other node is away. -->
  <logger name="org.apache.ratis.grpc.GrpcUtil" level="ERROR"/>

  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
