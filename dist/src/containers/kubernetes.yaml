# A cluster of three nodes for Kubernetes 1.28 or later. Replace the image, then: kubectl apply -f kubernetes.yaml
# When all pods are ready: kubectl create configmap balsa-founded --from-literal=CLUSTER_EXISTS=1
# docs/operate/operating.md explains how to upgrade it and how to add nodes.

# The names of the nodes, such as balsa-1.balsa-nodes. They must lead to nodes that are not ready, because nodes become ready together.
apiVersion: v1
kind: Service
metadata:
  name: balsa-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: balsa
  ports:
    - name: peers
      port: 7400
    - name: clients
      port: 7401
    - name: monitoring
      port: 7402
---
# For clients. Any node tells them the address of the leader.
apiVersion: v1
kind: Service
metadata:
  name: balsa
spec:
  selector:
    app.kubernetes.io/name: balsa
  ports:
    - name: clients
      port: 7401
---
# When machines are drained, a majority of the nodes continues.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: balsa
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: balsa
---
# Connections are not encrypted by default. Only nodes may act as members, and only pods with the label balsa-client as clients.
# Each client may make backups and change the members, until you enable the users of the store: docs/build/store.md#users-and-roles.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: balsa
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: balsa
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: 7400
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: balsa
    - ports:
        - port: 7401
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: balsa
        - podSelector:
            matchLabels:
              balsa-client: "true"
    - ports:
        - port: 7402
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: balsa-first-start
data:
  CLUSTER_EXISTS: "0"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: balsa
spec:
  serviceName: balsa-nodes
  replicas: 3
  # The ids of nodes begin with 1, so the first pod is balsa-1.
  ordinals:
    start: 1
  # No node becomes ready alone, so all must start together. Updates still replace one pod at a time, and wait until it is ready.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: balsa
  template:
    metadata:
      labels:
        app.kubernetes.io/name: balsa
    spec:
      containers:
        - name: balsa
          image: registry.example.com/balsa:1
          args:
            - --cluster-id=7
            - --node-id=$(NODE_ID)
            - --members=1=balsa-1.$(DOMAIN):7400:7401,2=balsa-2.$(DOMAIN):7400:7401,3=balsa-3.$(DOMAIN):7400:7401
            # With this, further pods can join, and the list above stays as it is.
            - --set=advertise=balsa-$(NODE_ID).$(DOMAIN):7400:7401
            # This includes localhost, to which kubectl port-forward connects.
            - --set=bind=0.0.0.0
            # With 1, a pod that has lost its volume never founds a new cluster.
            - --set=cluster.exists=$(CLUSTER_EXISTS)
          # The last source wins. It is not in this file, so applying the file again keeps it.
          envFrom:
            - configMapRef:
                name: balsa-first-start
            - configMapRef:
                name: balsa-founded
                optional: true
          env:
            - name: NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # A pod knows its own full name before the name server does.
            - name: DOMAIN
              value: balsa-nodes.$(NAMESPACE).svc.cluster.local
          ports:
            - name: peers
              containerPort: 7400
            - name: clients
              containerPort: 7401
            - name: monitoring
              containerPort: 7402
          # A node with much data needs some time before it opens its ports.
          startupProbe:
            httpGet:
              path: /livez
              port: monitoring
            periodSeconds: 2
            failureThreshold: 900
          livenessProbe:
            httpGet:
              path: /livez
              port: monitoring
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: monitoring
            periodSeconds: 2
            timeoutSeconds: 2
          # The memory limits the data, so give all nodes the same. The leader rejects writes before the limit is reached.
          # With less than twice the data, a node may pause during a snapshot or a backup; see docs/operate/production.md.
          resources:
            requests:
              cpu: "1"
              memory: 2Gi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/balsa
            - name: backups
              mountPath: /backups
      # A backup waits here until it is copied away, so that it cannot fill the data volume. The folder ends with its pod.
      volumes:
        - name: backups
          emptyDir: {}
      securityContext:
        runAsNonRoot: true
        runAsUser: 7400
        runAsGroup: 7400
        fsGroup: 7400
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      automountServiceAccountToken: false
      # On SIGTERM, a node transfers its leadership and stops.
      terminationGracePeriodSeconds: 60
      # Each node needs a machine of its own, and if possible a zone of its own.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: balsa
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: balsa
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 20Gi
