# List the admin port of every node. A node on another machine needs admin.host: 0.0.0.0, and a security.mode.
global:
  scrape_interval: 15s

rule_files: [alerts.yaml]

scrape_configs:
  - job_name: hadron
    # For secured nodes: hadron token create prometheus --role viewer --save hadron.token
    # Prometheus must be able to read both files, and each target must be a name in its node's certificate.
    # For targets that are addresses of pods, add server_name to tls_config.
    #scheme: https
    #tls_config: {ca_file: ca.pem}
    #authorization: {credentials_file: hadron.token}
    static_configs:
      - targets: ["localhost:7480"]
    # In Kubernetes, use this in place of static_configs:
    #dns_sd_configs:
    #  - names: [_admin._tcp.hadron.default.svc.cluster.local]
