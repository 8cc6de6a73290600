# promtool test rules alerts-test.yaml
rule_files: [alerts.yaml]

tests:
  - name: two nodes vanish, one after the other
    interval: 1m
    input_series:
      - {series: 'up{job="hadron", instance="a"}', values: 1 1 stale}
      - {series: 'up{job="hadron", instance="b"}', values: 1 1 1 1 1 0 0 0 stale}
    alert_rule_test:
      - {eval_time: 4m, alertname: HadronAllNodesGone, exp_alerts: []}
      - eval_time: 7m
        alertname: HadronAllNodesGone
        exp_alerts: &gone
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "No node of Hadron answers, or none is found. Check the nodes and the scrape configuration."
      - {eval_time: 20m, alertname: HadronAllNodesGone, exp_alerts: *gone}

  - name: the first error of a node counts, for ten minutes
    interval: 1m
    input_series:
      - {series: 'hadron_errors_total{instance="a", code="INTERNAL"}', values: _ _ 1x20}
    alert_rule_test:
      - eval_time: 3m
        alertname: HadronErrors
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, code: INTERNAL}
            exp_annotations: {summary: "a answers with INTERNAL. Read its log."}
      - {eval_time: 15m, alertname: HadronErrors, exp_alerts: []}

  - name: an owned group alerts under the name of its connector
    interval: 1m
    input_series:
      - {series: 'hadron_group_lag_messages{namespace="shop", group="connector~inbox~7~parked"}', values: 1x20}
      - {series: 'hadron_group_lag_seconds{namespace="shop", group="connector~inbox~7~parked"}', values: 900x20}
      - {series: 'hadron_group_lag_seconds{namespace="shop", group="connector~inbox~7~rate"}', values: 900x20}
      - {series: 'hadron_mirror_problems{link="eu", namespace="shop", stream="orders"}', values: 1x10 0x10}
    alert_rule_test:
      - eval_time: 8m
        alertname: HadronMirrorHeldUp
        exp_alerts:
          - exp_labels: {severity: warning, link: eu}
            exp_annotations: {summary: "Mirrors lack records, partitions or the progress of groups. See hadron link status eu."}
      - {eval_time: 15m, alertname: HadronGroupBehind, exp_alerts: []}
      - {eval_time: 15m, alertname: HadronConnectorBehind, exp_alerts: []}
      - eval_time: 15m
        alertname: HadronConnectorParked
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, connector: inbox}
            exp_annotations: {summary: "Work is parked. See hadron connector parked shop/inbox."}

  - name: a stopped mirror does not count as a slow link
    interval: 1m
    input_series:
      - {series: 'hadron_mirror_stopped{link="eu", namespace="shop", stream="orders"}', values: 0x10 1x10}
      - {series: 'hadron_mirror_lag_seconds{link="eu", namespace="shop", stream="orders"}', values: 900x20}
    alert_rule_test:
      - eval_time: 8m
        alertname: HadronLinkBehind
        exp_alerts:
          - exp_labels: {severity: warning, link: eu}
            exp_annotations: {summary: "Mirrors are more than a minute behind their source. See hadron link status eu."}
      - {eval_time: 15m, alertname: HadronLinkBehind, exp_alerts: []}

  - name: lost records alert at once, and held ones when they stay
    interval: 1m
    input_series:
      - {series: 'hadron_retention_held_records{namespace="shop", stream="orders", holder="Group/shop/billing"}', values: 3x20}
      - {series: 'hadron_retention_lost_records{namespace="shop", stream="scans", holder="Pipeline/shop/archive"}', values: 2x20}
    alert_rule_test:
      - eval_time: 2m
        alertname: HadronRecordsLost
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, stream: scans, holder: Pipeline/shop/archive}
            exp_annotations: {summary: "The retention.size of a stream has deleted unfinished records. See hadron describe Pipeline/shop/archive."}
      - {eval_time: 10m, alertname: HadronRecordsHeld, exp_alerts: []}
      - eval_time: 18m
        alertname: HadronRecordsHeld
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, stream: orders, holder: Group/shop/billing}
            exp_annotations: {summary: "A consumer keeps records beyond their time, so its stream grows. See hadron describe Group/shop/billing."}
