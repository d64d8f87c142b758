package dev.quorate.base.environment;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/** The network addresses of this machine. */
public final class OwnAddresses {

    private OwnAddresses() {}

    /** False if the network interfaces cannot be listed. */
    public static boolean include(InetAddress address) {
        try {
            return address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException _) {
            return false;
        }
    }
}
