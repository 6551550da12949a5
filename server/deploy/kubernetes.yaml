# Runs three members of Quorate as a StatefulSet. Set "image" below to the image that you have built
# with the Dockerfile in this directory, and then run:
#
#   kubectl apply -f deploy/kubernetes.yaml
#   kubectl exec quorate-0 -- /opt/quorate/bin/quorate status /etc/quorate/cluster.properties
#
# Once status shows three healthy members, add join = true below and apply the file again.
# Without keys, anyone who reaches the members' ports can read and write.
#
# docs/operate/install.md shows how to turn on keys, connect clients, restart the pods, replace
# a lost volume and change the number of members. Do not use kubectl scale for that.
#
# A pod gets its address late, and gets a new one after each update. So each member has a Service
# with the same name as its pod, whose address exists first and never changes. Inside the pod itself,
# /etc/hosts maps that name to the pod's own address, and the member listens there.
#
# A Kubernetes node can forget its UDP flows. For example, kube-proxy before version 1.32 makes it
# do so at every restart. The members then reconnect from new ports within seconds.

apiVersion: v1
kind: ConfigMap
metadata:
  name: quorate
  labels:
    app.kubernetes.io/name: quorate
data:
  # The settings of all members. Each adds its own member.id. See docs/reference/settings.md.
  cluster.properties: |
    cluster.id = 1
    member.1 = quorate-0:9001
    member.2 = quorate-1:9001
    member.3 = quorate-2:9001

    # A subdirectory, because a new member needs an empty one and a volume may hold lost+found.
    directory = /var/lib/quorate/member

    # Add join = true after the first start of the cluster.
    bootstrap = true

    # Uncomment the next line after you have created the Secret quorate-keys.
    # security = required

    durability = fsync
    heartbeat = 50ms
    election-timeout = 500ms..1s

    # Members notice a killed process at once. This uses TCP port 9001.
    detector.link = tcp

    # Clients connect to TCP port 10001. "kubectl port-forward" reaches it through localhost.
    transport.tcp.port-offset = 1000
    transport.tcp.listen = 0.0.0.0

    # The probes, and /metrics for Prometheus.
    metrics.address = 0.0.0.0:8001

    # Pod networks usually have a smaller MTU than an Ethernet.
    transport.aeron.mtu = 1344B
---
# The StatefulSet's own Service. The next three reach one member each, even before it is ready.
apiVersion: v1
kind: Service
metadata:
  name: quorate
  labels:
    app.kubernetes.io/name: quorate
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: quorate
  ports:
    - name: members
      port: 9001
      protocol: UDP
    - name: link
      port: 9001
      protocol: TCP
    - name: clients
      port: 10001
      protocol: TCP
---
apiVersion: v1
kind: Service
metadata:
  name: quorate-0
  labels:
    app.kubernetes.io/name: quorate
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: quorate-0
  ports:
    - name: members
      port: 9001
      protocol: UDP
    - name: link
      port: 9001
      protocol: TCP
    - name: clients
      port: 10001
      protocol: TCP
---
apiVersion: v1
kind: Service
metadata:
  name: quorate-1
  labels:
    app.kubernetes.io/name: quorate
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: quorate-1
  ports:
    - name: members
      port: 9001
      protocol: UDP
    - name: link
      port: 9001
      protocol: TCP
    - name: clients
      port: 10001
      protocol: TCP
---
apiVersion: v1
kind: Service
metadata:
  name: quorate-2
  labels:
    app.kubernetes.io/name: quorate
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: quorate-2
  ports:
    - name: members
      port: 9001
      protocol: UDP
    - name: link
      port: 9001
      protocol: TCP
    - name: clients
      port: 10001
      protocol: TCP
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate
  labels:
    app.kubernetes.io/name: quorate
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: quorate
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
  labels:
    app.kubernetes.io/name: quorate
spec:
  serviceName: quorate
  replicas: 3
  # With OrderedReady the second pod would never start, because the first is not ready without a
  # leader. Updates still restart one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  minReadySeconds: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: quorate
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8001"
    spec:
      # A stopping member gets this long to transfer leadership and sync its files.
      terminationGracePeriodSeconds: 120
      automountServiceAccountToken: false
      enableServiceLinks: false
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: quorate
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: node
          image: quorate:0.1.0
          imagePullPolicy: IfNotPresent
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          # Pod number N is member N + 1. The script uses exec so that SIGTERM reaches the JVM.
          command: [sh, -euc]
          args:
            - |
              file=/tmp/member.properties
              id=$((${POD_NAME##*-} + 1))
              echo "member.id = $id" > $file
              if [ -e /etc/quorate-keys/keys ]; then
                echo "security.key = /etc/quorate-keys/member$id.key" >> $file
                echo "security.keys = /etc/quorate-keys/keys" >> $file
              fi
              cat /etc/quorate/cluster.properties >> $file
              exec /opt/quorate/bin/quorate node $file
          ports:
            - name: members
              containerPort: 9001
              protocol: UDP
            - name: link
              containerPort: 9001
              protocol: TCP
            - name: clients
              containerPort: 10001
              protocol: TCP
            - name: metrics
              containerPort: 8001
              protocol: TCP
          # Gives the member up to half an hour to read its log.
          startupProbe:
            httpGet:
              path: /live
              port: metrics
            periodSeconds: 2
            failureThreshold: 900
          # Restarts a member that hangs for a minute. It does not require a leader, because a
          # restart cannot bring back a majority.
          livenessProbe:
            httpGet:
              path: /live
              port: metrics
            periodSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /ready
              port: metrics
            periodSeconds: 2
          # A quarter of the memory is heap, and /dev/shm may use another quarter. The rest is for
          # off-heap memory and the log's page cache. There is no CPU limit, because the others
          # would take a throttled member for a failed one.
          resources:
            requests:
              cpu: "1"
              memory: 4Gi
            limits:
              memory: 4Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: cluster
              mountPath: /etc/quorate
              readOnly: true
            # Do not use subPath, because such a mount never receives a changed list of keys.
            - name: keys
              mountPath: /etc/quorate-keys
              readOnly: true
            - name: member
              mountPath: /var/lib/quorate
            - name: shm
              mountPath: /dev/shm
      volumes:
        - name: cluster
          configMap:
            name: quorate
        - name: keys
          secret:
            secretName: quorate-keys
            optional: true
            # Mode 0440, readable through fsGroup. A member refuses a key with the default, 0644.
            defaultMode: 288
        # For Aeron's buffers; see docs/operate/plan.md. A container gets only 64 MiB by
        # default, and with less than 512 MiB free the member would use /tmp instead.
        - name: shm
          emptyDir:
            medium: Memory
            sizeLimit: 1Gi
  volumeClaimTemplates:
    - metadata:
        name: member
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
