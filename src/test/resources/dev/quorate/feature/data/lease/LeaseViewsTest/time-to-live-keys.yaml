cluster_id: 5885719011582526788
member_id: 18446744073709551614
revision: 4
raft_term: 2
id: 1395449548558899218
ttl: 499
granted-ttl: 500
keys:
- f o"o
- !!binary '/w=='
- foo
