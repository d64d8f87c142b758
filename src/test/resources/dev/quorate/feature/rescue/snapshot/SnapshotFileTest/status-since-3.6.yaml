hash: 12648430
revision: 9
totalKey: 7
totalSize: 20480
version: 3.7.0
