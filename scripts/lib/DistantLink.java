import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Scanner;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * A slow network cable between two new TAP devices, which the arguments name. It needs no netem in the kernel.
 *
 * <p>Each input line sets the round trip in milliseconds, the bandwidth in Mbit/s and the loss in percent: {@code 200 50 0}. It is
 * answered with {@code ok}. The devices disappear when the input ends.
 */
final class DistantLink {

    private static final int READ_WRITE = 2;
    private static final long TUNSETIFF = 0x400454caL;
    private static final short TAP_WITHOUT_HEADER = 0x1002;
    private static final int MAX_FRAME_BYTES = 2048;

    /** As in a router, frames that would wait longer are dropped. */
    private static final long MAX_QUEUE_NANOS = 200_000_000;

    private static final MethodHandle OPEN = function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), Linker.Option.firstVariadicArg(2));
    private static final MethodHandle IOCTL = function("ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), Linker.Option.firstVariadicArg(2));
    private static final MethodHandle READ = function("read", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));
    private static final MethodHandle WRITE = function("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));

    private record Quality(long roundTripMillis, long megabits, long lossPercent) {}

    private record Frame(long due, byte[] bytes) {}

    private interface Task {
        void run() throws Throwable;
    }

    private static volatile Quality quality = new Quality(0, 10_000, 0);

    public static void main(String[] devices) throws Throwable {
        int one = open(devices[0]);
        int other = open(devices[1]);
        forward(one, other);
        forward(other, one);
        for (var input = new Scanner(System.in); input.hasNext(); ) {
            quality = new Quality(input.nextLong(), input.nextLong(), input.nextLong());
            System.out.println("ok");
        }
    }

    private static int open(String name) throws Throwable {
        int device = (int) OPEN.invokeExact(Arena.global().allocateFrom("/dev/net/tun"), READ_WRITE);
        MemorySegment request = Arena.global().allocate(40, 8); // struct ifreq
        request.setString(0, name);
        request.set(JAVA_SHORT, 16, TAP_WITHOUT_HEADER);
        if (device < 0 || (int) IOCTL.invokeExact(device, TUNSETIFF, request) < 0) {
            throw new IllegalStateException("cannot create the network device " + name);
        }
        return device;
    }

    private static void forward(int from, int to) {
        BlockingQueue<Frame> cable = new LinkedBlockingQueue<>();
        start(() -> receive(from, cable));
        start(() -> deliver(cable, to));
    }

    private static void receive(int device, BlockingQueue<Frame> cable) throws Throwable {
        MemorySegment buffer = Arena.global().allocate(MAX_FRAME_BYTES);
        long freeAt = System.nanoTime();
        for (long length; (length = (long) READ.invokeExact(device, buffer, buffer.byteSize())) > 0; ) {
            Quality link = quality;
            long now = System.nanoTime();
            if (freeAt - now < MAX_QUEUE_NANOS && ThreadLocalRandom.current().nextInt(100) >= link.lossPercent()) {
                freeAt = Math.max(freeAt, now) + length * 8_000 / link.megabits();
                cable.add(new Frame(freeAt + link.roundTripMillis() * 500_000, buffer.asSlice(0, length).toArray(JAVA_BYTE)));
            }
        }
    }

    private static void deliver(BlockingQueue<Frame> cable, int device) throws Throwable {
        MemorySegment buffer = Arena.global().allocate(MAX_FRAME_BYTES);
        while (true) {
            Frame frame = cable.take();
            TimeUnit.NANOSECONDS.sleep(frame.due() - System.nanoTime());
            buffer.copyFrom(MemorySegment.ofArray(frame.bytes()));
            var _ = (long) WRITE.invokeExact(device, buffer, (long) frame.bytes().length);
        }
    }

    private static void start(Task task) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                task.run();
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private static MethodHandle function(String name, FunctionDescriptor descriptor, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor, options);
    }
}
