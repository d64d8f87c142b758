package dev.quorate.cluster.binary;

/** An operating system and a CPU architecture, as etcd's releases name them. */
record ReleasePlatform(String system, String architecture) {

    static final ReleasePlatform HERE = new ReleasePlatform(
            System.getProperty("os.name").startsWith("Mac") ? "darwin" : "linux",
            System.getProperty("os.arch").replace("aarch64", "arm64").replace("x86_64", "amd64"));

    static ReleasePlatform linux(String architecture) {
        return new ReleasePlatform("linux", architecture);
    }

    boolean isLinux() {
        return equals(linux(architecture));
    }

    @Override
    public String toString() {
        return system + "-" + architecture;
    }
}
