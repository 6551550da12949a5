# Tests of alerts.yml:  promtool test rules alerts.test.yml
# Each fault begins after ten samples. A test expects no alert at first, and then exactly those
# that it lists. The build compares these series with what real members export, so keep each on
# one line.
rule_files:
  - alerts.yml

tests:
  - name: a process is down
    interval: 1m
    input_series:
      - {series: 'up{job="quorate",instance="m1"}', values: '1x9 0x50'}
    promql_expr_test:
      - expr: &firing 'count by (alertname, instance) (ALERTS{alertstate="firing"})'
        eval_time: 10m
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="QuorateMemberDown",instance="m1"}', value: 1}

  - name: a voter is cut off
    interval: 1m
    input_series:
      - {series: 'quorate_running{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '1x60'}
      - {series: 'quorate_leading{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '1x60'}
      - {series: 'quorate_leader{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '1x60'}
      - {series: 'quorate_cluster_health{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '0x9 1x50'}
      - {series: 'quorate_running{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '1x60'}
      - {series: 'quorate_leading{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '0x60'}
      - {series: 'quorate_leader{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '1x60'}
      - {series: 'quorate_cluster_health{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '0x9 1x50'}
      - {series: 'quorate_running{job="quorate",instance="m3",group="cluster 1",member="3"}', values: '1x60'}
      - {series: 'quorate_leading{job="quorate",instance="m3",group="cluster 1",member="3"}', values: '0x60'}
      - {series: 'quorate_leader{job="quorate",instance="m3",group="cluster 1",member="3"}', values: '1x9 0x50'}
      - {series: 'quorate_cluster_health{job="quorate",instance="m3",group="cluster 1",member="3"}', values: '0x9 2x50'}
    promql_expr_test:
      - expr: *firing
        eval_time: 11m
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="QuorateMemberCutOff",instance="m3"}', value: 1}
          - {labels: '{alertname="QuorateVoterMissing"}', value: 1}

  - name: an embedded member has failed
    interval: 1m
    input_series:
      - {series: 'quorate_running{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '1x60'}
      - {series: 'quorate_leading{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '1x60'}
      - {series: 'quorate_leader{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '1x60'}
      - {series: 'quorate_cluster_health{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '0x9 1x50'}
      - {series: 'quorate_running{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '1x60'}
      - {series: 'quorate_leading{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '0x60'}
      - {series: 'quorate_leader{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '1x60'}
      - {series: 'quorate_cluster_health{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '0x9 1x50'}
      - {series: 'quorate_running{job="quorate",instance="m3",group="cluster 1",member="3"}', values: '1x9 0x50'}
      - {series: 'quorate_leading{job="quorate",instance="m3",group="cluster 1",member="3"}', values: '0x60'}
      - {series: 'quorate_leader{job="quorate",instance="m3",group="cluster 1",member="3"}', values: '1x9 0x50'}
      - {series: 'quorate_cluster_health{job="quorate",instance="m3",group="cluster 1",member="3"}', values: '0x9 2x50'}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="QuorateMemberStopped",instance="m3"}', value: 1}
          - {labels: '{alertname="QuorateVoterMissing"}', value: 1}

  - name: no member leads
    interval: 1m
    input_series:
      - {series: 'quorate_running{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '1x60'}
      - {series: 'quorate_leading{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '1x9 0x50'}
      - {series: 'quorate_leader{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '1x9 0x50'}
      - {series: 'quorate_cluster_health{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '0x9 2x50'}
      - {series: 'quorate_running{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '1x60'}
      - {series: 'quorate_leading{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '0x60'}
      - {series: 'quorate_leader{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '1x9 0x50'}
      - {series: 'quorate_cluster_health{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '0x9 2x50'}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="QuorateNoLeader"}', value: 1}

  - name: a list of keys is refused
    interval: 1m
    input_series:
      - {series: 'quorate_security_list_outdated{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '0x9 1x50'}
      - {series: 'quorate_security_list_outdated{job="quorate",instance="m2",group="cluster 1",member="2"}', values: '0x60'}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
      - expr: *firing
        eval_time: 59m
        exp_samples:
          - {labels: '{alertname="QuorateKeyListRefused",instance="m1"}', value: 1}

  - name: a member hangs
    interval: 1m
    input_series:
      - {series: 'quorate_cycle_age_seconds{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '0x9 30+60x50'}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="QuorateMemberHangs",instance="m1"}', value: 1}

  - name: a disk is slow
    interval: 1m
    input_series:
      - {series: 'quorate_member_health{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '0x9 1x50'}
    promql_expr_test:
      - expr: *firing
        eval_time: 14m
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="QuorateMemberUnhealthy",instance="m1"}', value: 1}

  - name: a member has diverged
    interval: 1m
    input_series:
      - {series: 'quorate_member_health{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '0x9 4x50'}
      - {series: 'quorate_divergence{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '0x9 3x50'}
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="QuorateMembersDisagree",instance="m1"}', value: 1}

  - name: elections keep coming
    interval: 1m
    input_series:
      - {series: 'quorate_elections_total{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '1x9 2+1x50'}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="QuorateFrequentElections"}', value: 1}

  - name: a breaker keeps tripping
    interval: 1m
    input_series:
      - {series: 'quorate_breaker_trips_total{job="quorate",instance="m1",group="cluster 1",member="1",breaker="heap"}', values: '0x9 1+1x50'}
      - {series: 'quorate_breaker_trips_total{job="quorate",instance="m2",group="cluster 1",member="2",breaker="heap"}', values: '0x9 9x50'}
    promql_expr_test:
      - expr: *firing
        eval_time: 19m
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="QuorateOverloaded",instance="m1"}', value: 1}

  - name: a disk damages data
    interval: 1m
    input_series:
      - {series: 'quorate_damage_total{job="quorate",instance="m1",group="cluster 1",member="1",place="log"}', values: '0x9 1x50'}
      - {series: 'quorate_damage_total{job="quorate",instance="m2",group="cluster 1",member="2",place="snapshot"}', values: '0x9 1x50'}
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="QuorateDiskDamagesData",instance="m1"}', value: 1}
          - {labels: '{alertname="QuorateDiskDamagesData",instance="m2"}', value: 1}

  - name: damage keeps arriving
    interval: 1m
    input_series:
      - {series: 'quorate_damage_total{job="quorate",instance="m1",group="cluster 1",member="1",place="received"}', values: '0x9 1+1x50'}
      - {series: 'quorate_damage_total{job="quorate",instance="m2",group="cluster 1",member="2",place="received"}', values: '0x9 1x50'}
    promql_expr_test:
      - expr: *firing
        eval_time: 19m
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="QuorateReceivesDamage",instance="m1"}', value: 1}

  - name: a disk fills
    interval: 1m
    input_series:
      - {series: 'quorate_disk_free_bytes{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '11x9 9x50'}
      - {series: 'quorate_disk_size_bytes{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '100x60'}
    promql_expr_test:
      - expr: *firing
        eval_time: 14m
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="QuorateDiskNearlyFull",instance="m1"}', value: 1}

  - name: the store fills
    interval: 1m
    input_series:
      - {series: 'quorate_store_used_bytes{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '89x9 91x50'}
      - {series: 'quorate_store_limit_bytes{job="quorate",instance="m1",group="cluster 1",member="1"}', values: '100x60'}
    promql_expr_test:
      - expr: *firing
        eval_time: 14m
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="QuorateStoreNearlyFull",instance="m1"}', value: 1}

  - name: an upgrade is left unfinished
    interval: 4m
    input_series:
      - {series: 'quorate_build_info{job="quorate",instance="m1",group="cluster 1",member="1",version="1"}', values: '1x400'}
      - {series: 'quorate_build_info{job="quorate",instance="m2",group="cluster 1",member="2",version="1"}', values: '1x9'}
      - {series: 'quorate_build_info{job="quorate",instance="m2",group="cluster 1",member="2",version="2"}', values: '_x10 1x390'}
    promql_expr_test:
      - expr: *firing
        eval_time: 24h
      - expr: *firing
        eval_time: 25h
        exp_samples:
          - {labels: '{alertname="QuorateVersionsDiffer"}', value: 1}
