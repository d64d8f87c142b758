hash: 1087259609
revision: 2
totalKey: 2
totalSize: 2048
