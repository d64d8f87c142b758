package dev.quorate.adapter.remote;

import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.concurrent.Pending.Work;
import dev.quorate.base.failure.Failure;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** A host whose changes all pass through one method, in which a subclass audits or refuses them. */
abstract sealed class GatedHost implements Host permits AuditedHost, ReadOnlyHost {

    private final Host host;

    GatedHost(Host host) {
        this.host = host;
    }

    /** Runs {@code work}, which makes {@code change}. An implementation can throw first to prevent the change. */
    abstract <T> T changing(HostChange change, Work<T> work, ToIntFunction<T> status) throws InterruptedException;

    /** Work that changes a host and returns nothing. */
    @FunctionalInterface
    private interface Act {
        void run() throws InterruptedException;
    }

    private void changing(String what, Act act) throws InterruptedException {
        Work<Boolean> work = () -> {
            act.run();
            return true;
        };
        changing(new HostChange(name(), what, List.of()), work, _ -> 0);
    }

    private HostChange running(ShellCommand command) {
        return new HostChange(name(), "run", command.words());
    }

    @Override
    public String name() {
        return host.name();
    }

    @Override
    public CommandResult run(ShellCommand command) throws InterruptedException {
        return command.access() != ShellCommand.Access.READS
                ? changing(running(command), () -> host.run(command), CommandResult::status)
                : host.run(command);
    }

    @Override
    public int stream(ShellCommand command, CommandOutput output) throws InterruptedException {
        return command.access() != ShellCommand.Access.READS
                ? changing(running(command), () -> host.stream(command, output), status -> status)
                : host.stream(command, output);
    }

    @Override
    public <T> T once(Object key, Pending.Work<T> query) throws InterruptedException {
        return host.once(key, query);
    }

    @Override
    public void survey(List<Pending.Work<?>> queries) throws InterruptedException {
        host.survey(queries);
    }

    @Override
    public boolean isDistant() {
        return host.isDistant();
    }

    @Override
    public Path root() {
        return host.root();
    }

    @Override
    public Path locate(Path directory) {
        return host.locate(directory);
    }

    @Override
    public boolean isRemote() {
        return host.isRemote();
    }

    @Override
    public HostFiles files() {
        return new GatedFiles(host.files());
    }

    @Override
    public String changeFiles(List<FileChange> changes) throws InterruptedException {
        String what = changes.stream().map(FileChange::text).collect(Collectors.joining("; "));
        return changes.isEmpty()
                ? ""
                : changing(new HostChange(name(), what, List.of()), () -> host.changeFiles(changes), _ -> 0);
    }

    @Override
    public Services services() {
        return new GatedServices(host.services());
    }

    @Override
    public Services services(Function<Host, Services> manager) {
        return new GatedServices(host.services(manager));
    }

    @Override
    public HostFacts facts() throws InterruptedException {
        return host.facts();
    }

    private final class GatedFiles implements HostFiles {

        private final HostFiles files;

        GatedFiles(HostFiles files) {
            this.files = files;
        }

        @Override
        public Optional<FileFacts> stat(Path path) throws InterruptedException {
            return files.stat(path);
        }

        @Override
        public Map<Path, FileFacts> stats(Collection<Path> paths) throws InterruptedException {
            return files.stats(paths);
        }

        @Override
        public Map<Path, SummedFile> summed(Collection<Path> paths) throws InterruptedException {
            return files.summed(paths);
        }

        @Override
        public byte[] read(Path path) throws InterruptedException {
            return files.read(path);
        }

        @Override
        public Optional<PresentFile> present(Path path) throws InterruptedException {
            return files.present(path);
        }

        @Override
        public String sha256(Path path) throws InterruptedException {
            return files.sha256(path);
        }

        @Override
        public List<String> list(Path directory) throws InterruptedException {
            return files.list(directory);
        }

        @Override
        public void write(Path path, byte[] content, FileAccess access) throws InterruptedException {
            changing("write " + path + " (" + access + ")", () -> files.write(path, content, access));
        }

        @Override
        public void writePrivate(Path path, byte[] content) throws InterruptedException {
            String directory = "make directory " + path.resolveSibling("") + " (" + FileAccess.PRIVATE_DIRECTORY + ")";
            changing(
                    "write " + path + " (" + FileAccess.PRIVATE + ")",
                    () -> changing(directory, () -> files.writePrivate(path, content)));
        }

        @Override
        public void writeAll(List<NewFile> all) throws InterruptedException {
            String named = all.stream()
                    .map(file -> file.path() + " (" + file.access() + ")")
                    .collect(Collectors.joining(", "));
            changing("write " + named, () -> files.writeAll(all));
        }

        @Override
        public void upload(Path local, Path path, FileAccess access) throws InterruptedException {
            changing("copy " + local + " to " + path + " (" + access + ")", () -> files.upload(local, path, access));
        }

        @Override
        public void uploadTemporary(Path local, Path path) throws InterruptedException {
            changing("copy " + local + " to " + path, () -> files.uploadTemporary(local, path));
        }

        @Override
        public void link(Path local, Path path) throws InterruptedException {
            changing("link " + path + " to " + local, () -> files.link(local, path));
        }

        @Override
        public void makeDirectory(Path path, FileAccess access) throws InterruptedException {
            makeDirectories(Map.of(path, access));
        }

        @Override
        public void makeDirectories(Map<Path, FileAccess> directories) throws InterruptedException {
            String named = directories.entrySet().stream()
                    .map(each -> each.getKey() + " (" + each.getValue() + ")")
                    .collect(Collectors.joining(", "));
            changing("make directory " + named, () -> files.makeDirectories(directories));
        }

        @Override
        public void setAccess(Path path, FileAccess access) throws InterruptedException {
            changing("give " + path + " the access " + access, () -> files.setAccess(path, access));
        }

        @Override
        public void rename(Path from, Path to) throws InterruptedException {
            changing("rename " + from + " to " + to, () -> files.rename(from, to));
        }

        @Override
        public void delete(Path path) throws InterruptedException {
            changing("delete " + path, () -> files.delete(path));
        }
    }

    private final class GatedServices implements Services {

        private final Services services;

        GatedServices(Services services) {
            this.services = services;
        }

        @Override
        public ServiceStatus status(String service) throws InterruptedException {
            return services.status(service);
        }

        @Override
        public Optional<ProcessExit> lastExit(String service) throws InterruptedException {
            return services.lastExit(service);
        }

        @Override
        public Map<String, Long> limits(String service) throws InterruptedException {
            return services.limits(service);
        }

        @Override
        public Optional<Failure> refusalOfStop(String service) throws InterruptedException {
            return services.refusalOfStop(service);
        }

        @Override
        public List<String> logTail(String service, int lines) throws InterruptedException {
            return services.logTail(service, lines);
        }

        @Override
        public List<Path> changedSinceStart(String service, Path program, List<Path> paths)
                throws InterruptedException {
            return services.changedSinceStart(service, program, paths);
        }

        @Override
        public void start(String service) throws InterruptedException {
            changing("start " + service, () -> services.start(service));
        }

        @Override
        public void stop(String service) throws InterruptedException {
            changing("stop " + service, () -> services.stop(service));
        }

        @Override
        public void restart(String service) throws InterruptedException {
            changing("restart " + service, () -> services.restart(service));
        }

        @Override
        public void kill(String service) throws InterruptedException {
            changing("kill " + service, () -> services.kill(service));
        }

        @Override
        public void killAndStop(String service) throws InterruptedException {
            changing("kill and stop " + service, () -> services.killAndStop(service));
        }

        @Override
        public void pause(String service) throws InterruptedException {
            changing("pause " + service, () -> services.pause(service));
        }

        @Override
        public void resume(String service) throws InterruptedException {
            changing("resume " + service, () -> services.resume(service));
        }
    }
}
