title: Predict the actions of an etcd operator
kind: predict
terminal: false
minutes: 10
objectives:
- Follow the steps with which an operator replaces a member.
- Recognize a failure that an operator cannot repair.
variables:
  pod: [orders-1, orders-2]
  later:
  - {time: 10s, text: 'Ten seconds later, a new member is still copying the data', right: learner, wrong: voter}
  - {time: 5m, text: 'Five minutes later, a new member has copied all the data', right: voter, wrong: learner}
  loss:
  - {pods: orders-1, right: healthy, wrong: unavailable}
  - {pods: orders-2, right: healthy, wrong: unavailable}
  - {pods: orders-1 orders-2, right: unavailable, wrong: healthy}
  - {pods: orders-0 orders-2, right: unavailable, wrong: healthy}
task: |
  An etcd operator runs the etcd cluster `orders` for an application. It has three members, in the Pods `orders-0`, `orders-1` and
  `orders-2`. A member's data is lost when its Pod is deleted. Every question starts with a healthy cluster.
cluster: {nodes: 3, start_delays: false}
addons: [etcd-operator]
given:
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata: {name: orders}
  spec: {size: 3, version: v3.6.8}
setup:
- run: 2m
parts:
- type: choice
wait: 0s
goals:
- id: first-step
  points: 2
  question: The Pod `$(pod)` is deleted. What does the operator do first?
  explanation: It removes the failed member first, so that the quorum does not increase.
  feedback: What would the quorum be with four members, of which two are running?
  options:
    remove:
      text: It removes the member, which leaves two.
      do: &steps-1
      - delete: {kind: Pod, name: $(pod)}
      expect:
      - field: {kind: EtcdCluster, name: orders, path: status.memberCount, equals: 2}
    add:
      text: It adds a member, which makes four.
      do: *steps-1
      expect:
      - field: {kind: EtcdCluster, name: orders, path: status.memberCount, equals: 4}
  hints: &hints
  - An operator performs the same steps as an administrator with `etcdctl member`.
  - "The steps are: remove the failed member, add a learner, and promote it."
  - Each step is a write, and a write needs a quorum.
- id: new-member
  points: 2
  question: The Pod `$(pod)` is deleted. $(later.text). What is its role?
  explanation: A new member is a learner until it has caught up, and is then promoted.
  feedback: When can a member safely count toward the quorum?
  options:
    learner:
      text: A learner
      do: &steps-2
      - delete: {kind: Pod, name: $(pod)}
      - run: $(later.time)
      expect:
      - field: {kind: EtcdCluster, name: orders, path: 'status.members[2].isLearner', equals: true}
    voter:
      text: A voting member
      do: *steps-2
      expect:
      - field: {kind: EtcdCluster, name: orders, path: 'status.members[2].isLearner', absent: true}
  hints: *hints
- id: recovery
  points: 2
  question: Somebody runs `kubectl delete pod $(loss.pods)`. What is the state of the etcd cluster an hour later?
  explanation: The operator can replace members only while a quorum remains. Otherwise, you need a backup.
  feedback: A membership change is a write. Is a quorum left to commit it?
  options:
    healthy:
      text: It is available.
      do: &steps-3
      - kubectl: delete pod $(loss.pods)
      - run: 1h
      expect:
      - condition: {kind: EtcdCluster, name: orders, type: Available, status: 'True'}
    unavailable:
      text: It is unavailable.
      do: *steps-3
      expect:
      - condition: {kind: EtcdCluster, name: orders, type: Available, status: 'False'}
  hints: *hints

solution: |
  first-step: remove
  new-member: $(later.right)
  recovery: $(loss.right)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    first-step: add
    new-member: $(later.right)
    recovery: $(loss.right)
  fails: first-step
  misconception: It is safer to add the new member first.
- answer: |
    first-step: remove
    new-member: $(later.wrong)
    recovery: $(loss.right)
  fails: new-member
  misconception: The role of a new member does not depend on whether it has the data.
- answer: |
    first-step: remove
    new-member: $(later.right)
    recovery: $(loss.wrong)
  fails: recovery
  misconception: Recovery by an operator does not depend on the quorum.
