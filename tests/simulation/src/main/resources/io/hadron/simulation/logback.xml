<configuration>
  <!-- The drivers warn of every simulated fault. The checker decides which of them matter. -->
  <root level="OFF"/>
</configuration>
