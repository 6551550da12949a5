# Runs three members of Quorate as a StatefulSet. Set "image" below to the image that you have built
# with the Dockerfile in this directory. Each member's settings and keys come from "quorate init",
# in a Secret. docs/operate/install.md#kubernetes has the commands, and shows how to connect clients,
# restart the pods, replace a lost volume and change the members. Do not use kubectl scale for that.
#
# A pod gets its address late, and gets a new one after each update. So each member has a Service
# with the same name as its pod, whose address exists first and never changes. Inside the pod itself,
# /etc/hosts maps that name to the pod's own address, and the member listens there.
#
# A Kubernetes node can forget its UDP flows. For example, kube-proxy before version 1.32 makes it
# do so at every restart. The members then reconnect from new ports within seconds.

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
              id=$((${POD_NAME##*-} + 1))
              exec /opt/quorate/bin/quorate node /etc/quorate/member-$id/member.properties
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
            # Do not use subPath, because such a mount never receives a changed list of keys.
            - name: member-1
              mountPath: /etc/quorate/member-1
              readOnly: true
            - name: member-2
              mountPath: /etc/quorate/member-2
              readOnly: true
            - name: member-3
              mountPath: /etc/quorate/member-3
              readOnly: true
            - name: member
              mountPath: /var/lib/quorate
            - name: shm
              mountPath: /dev/shm
      volumes:
        # Mode 288 is 0440, readable through fsGroup. A member refuses a key with the default, 0644.
        - name: member-1
          secret:
            secretName: quorate-member-1
            defaultMode: 288
        - name: member-2
          secret:
            secretName: quorate-member-2
            defaultMode: 288
        - name: member-3
          secret:
            secretName: quorate-member-3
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
