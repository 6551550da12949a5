# Alert rules for Prometheus; prometheus.yml loads them. They expect the job "quorate".
# After a change, run: promtool test rules alerts.test.yml
groups:
  - name: quorate
    rules:
      - alert: QuorateMemberDown
        expr: up{job="quorate"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} does not answer'
          description: 'Start the member. The end of its log shows why it stopped.'

      - alert: QuorateMemberStopped
        expr: quorate_running == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: 'Member {{ $labels.member }} of {{ $labels.group }} has stopped, but its process still runs'
          description: 'Its log says why it stopped. Fix that, then restart the process.'

      - alert: QuorateNoLeader
        expr: max by (job, group) (quorate_leader) == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.group }} has no leader and accepts no writes'
          description: 'Bring a majority of the voters back. "quorate client FILE explain" shows which of them do not answer.'

      - alert: QuorateMemberCutOff
        expr: quorate_leader == 0 and quorate_running == 1 and on (job, group) quorate_leading == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'Member {{ $labels.member }} of {{ $labels.group }} is running, but cannot reach the leader'
          description: 'Check its network and the lists of keys, and that it is still a member. Do not stop any other member.'

      - alert: QuorateMemberHangs
        expr: quorate_cycle_age_seconds > 10
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: 'The main loop of member {{ $labels.member }} of {{ $labels.group }} is stuck'
          description: 'Take a thread dump (kill -QUIT), then restart the member.'

      - alert: QuorateVoterMissing
        expr: max by (job, group) (quorate_cluster_health == 1)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'A voter of {{ $labels.group }} is missing or behind'
          description: '"quorate client FILE status" shows which voter and why. Do not stop any other member.'

      - alert: QuorateMemberUnhealthy
        expr: 0 < quorate_member_health < 4
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Member {{ $labels.member }} of {{ $labels.group }} is too slow to lead'
          description: 'The value shows what is slow: 1 is the disk, 2 the state machine, and 3 the main loop.'

      - alert: QuorateFrequentElections
        expr: max by (job, group) (increase(quorate_elections_total[15m])) > 10
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.group }} keeps electing leaders'
          description: 'The logs say why each leader was lost. If long pauses are the cause, raise election-timeout.'

      - alert: QuorateOverloaded
        expr: rate(quorate_breaker_trips_total[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Member {{ $labels.member }} of {{ $labels.group }} refuses requests because of breaker.{{ $labels.breaker }}'
          description: 'docs/operate/repair.md#overload explains each circuit breaker.'

      - alert: QuorateMembersDisagree
        expr: quorate_divergence > 0
        labels:
          severity: critical
        annotations:
          summary: 'Member {{ $labels.member }} of {{ $labels.group }} has executed the log differently from others'
          description: 'Keep all directories, and read docs/operate/repair.md#members-disagree.'

      - alert: QuorateDiskDamagesData
        expr: quorate_damage_total{place!="received"} > 0 or quorate_repairing > 0 or quorate_repairs_total > 0
        labels:
          severity: warning
        annotations:
          summary: 'Member {{ $labels.member }} of {{ $labels.group }} has found damage in its {{ or $labels.place "data" }}'
          description: 'Its log names the file or the entries. Check its disk. A restart clears this alert.'

      - alert: QuorateReceivesDamage
        expr: rate(quorate_damage_total{place="received"}[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Member {{ $labels.member }} of {{ $labels.group }} keeps receiving damaged messages'
          description: 'Its log names the sender. Check the network, and the disk of the sender.'

      - alert: QuorateKeyListRefused
        expr: quorate_security_list_outdated == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'Member {{ $labels.member }} of {{ $labels.group }} has refused its new list of keys'
          description: 'New keys do not work, and removed keys of members still do. "quorate client FILE status" says why. Correct the list before you restart the member.'

      - alert: QuorateDiskNearlyFull
        expr: quorate_disk_free_bytes / quorate_disk_size_bytes < 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The disk of member {{ $labels.member }} of {{ $labels.group }} has less than 10 % left'
          description: 'Free some space. A member stops when its log no longer fits.'

      - alert: QuorateStoreNearlyFull
        expr: quorate_store_used_bytes / quorate_store_limit_bytes > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The store of {{ $labels.group }} uses over 90 % of max-state on member {{ $labels.member }}'
          description: 'Delete keys, or raise max-state and -Xmx on every voter.'

      - alert: QuorateVersionsDiffer
        expr: count by (job, group) (count by (job, group, version) (quorate_build_info)) > 1
        for: 1d
        labels:
          severity: warning
        annotations:
          summary: 'The members of {{ $labels.group }} have run different versions for a day'
          description: 'Finish the rolling upgrade.'
