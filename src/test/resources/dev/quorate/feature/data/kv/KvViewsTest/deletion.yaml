keys: 240064
first: bench/0
last: bench/9
