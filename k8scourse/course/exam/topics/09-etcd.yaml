title: etcd membership
rules:
  apis: [etcd]
cluster:
  etcd: {members: 3}
goal: >-
  A colleague was interrupted while changing the members of the etcd cluster. It must consist of exactly three voting
  members, all of them healthy. `etcdctl` is configured in this terminal.
setup: {}
do:
- etcd.member_list: {as: members}
- shell: etcdctl endpoint health --cluster
expect:
- etcd.members: {of: members, count: 3, learners: 0}
- output: {exit: 0}
faults:
- id: voter-not-started
  difficulty: easy
  cause: A fourth voting member was added but never started. It raised the quorum to three, so no member could fail.
  set:
    setup.add: {etcd.member_add: {peer_urls: ["https://172.18.0.14:2380"]}}
  diagnosis: {command: etcdctl member list, shows: unstarted}
  fix: &remove_unstarted etcdctl member remove $(etcdctl member list | grep unstarted | cut -d, -f1)
- id: learner-not-started
  difficulty: easy
  cause: A learner was added but never started. By default, etcd allows only one learner, so it blocked the next replacement.
  set:
    setup.add: &learner {etcd.member_add: {peer_urls: ["https://172.18.0.14:2380"], learner: true}}
  diagnosis: {command: etcdctl member list, shows: unstarted}
  fix: *remove_unstarted
- id: learner-not-promoted
  difficulty: hard
  cause: The replacement for a failed member was still a learner. With two voting members, neither could fail.
  set:
    setup.stop: {etcd.stop: {member: 3}}
    setup.remove: {etcd.member_remove: {member: 3}}
    setup.add: *learner
    setup.start: {etcd.start: {member: 4}}
  diagnosis: {command: etcdctl member list, shows: "true"}
  fix: etcdctl member promote $(etcdctl member list | grep true | cut -d, -f1)
- id: failed-member-not-removed
  difficulty: hard
  cause: A failed member had been replaced but not removed. With three of four members running, none of them could fail.
  set:
    setup.add: {etcd.member_add: {peer_urls: ["https://172.18.0.14:2380"]}}
    setup.start: {etcd.start: {member: 4}}
    setup.wait: {run: 10s}
    setup.stop: {etcd.stop: {member: 3}}
  diagnosis: {command: etcdctl endpoint health --cluster, shows: unhealthy}
  fix: etcdctl member remove $(etcdctl member list | grep etcd-3 | cut -d, -f1)
shortcuts:
- etcdctl member remove $(etcdctl member list | grep etcd-2 | cut -d, -f1)
