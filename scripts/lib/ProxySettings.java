import java.io.File;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Node;

/**
 * Prints Maven's global settings (first argument) with the proxy of {@code https_proxy} and {@code no_proxy}, which are read as curl
 * reads them. Nothing is added if these settings or the user's (second argument) have an active proxy.
 */
final class ProxySettings {

    private static final Pattern URL = Pattern.compile("(?i)(?:http://|(?!\\w+://))"
            + "(?:(?<username>[^:]*)(?::(?<password>.*))?@)?(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5}))?/?");
    private static final String DEFAULT_PORT = "1080";

    private ProxySettings() {}

    public static void main(String[] arguments) throws Exception {
        Document settings = read(new File(arguments[0]));
        if (!hasProxy(settings) && !hasProxy(read(new File(arguments[1])))) {
            addProxy(settings, URL.matcher(System.getenv("https_proxy").strip()));
        }
        TransformerFactory.newInstance().newTransformer().transform(new DOMSource(settings), new StreamResult(System.out));
    }

    private static Document read(File file) throws Exception {
        DocumentBuilder builder = DocumentBuilderFactory.newInstance().newDocumentBuilder();
        return file.isFile() ? builder.parse(file) : builder.getDOMImplementation().createDocument(null, "settings", null);
    }

    private static boolean hasProxy(Document settings) throws Exception {
        String active = "boolean(/settings/proxies/proxy[normalize-space(active) != 'false'])";
        return XPathFactory.newInstance().newXPath().evaluateExpression(active, settings, Boolean.class);
    }

    private static void addProxy(Document settings, Matcher url) {
        if (!url.matches()) {
            System.err.println("Warning: Maven does not use https_proxy, which must have the form http://[USER:PASSWORD@]HOST:PORT");
            return;
        }
        Node proxies = settings.getElementsByTagName("proxies").item(0);
        Node proxy = add(proxies == null ? add(settings.getDocumentElement(), "proxies") : proxies, "proxy");
        add(proxy, "id").setTextContent("quorate-environment");
        add(proxy, "protocol").setTextContent("https");
        add(proxy, "host").setTextContent(url.group("host"));
        add(proxy, "port").setTextContent(Objects.requireNonNullElse(url.group("port"), DEFAULT_PORT));
        add(proxy, "nonProxyHosts").setTextContent(directHosts(System.getenv("no_proxy")));
        if (url.group("username") != null) {
            add(proxy, "username").setTextContent(decoded(url.group("username")));
            add(proxy, "password").setTextContent(decoded(Objects.requireNonNullElse(url.group("password"), "")));
        }
    }

    private static Node add(Node parent, String name) {
        return parent.appendChild(parent.getOwnerDocument().createElement(name));
    }

    /** A plus sign, and a percent sign that begins no escape, stand for themselves. */
    private static String decoded(String text) {
        return URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** A name includes the names below it. Maven has no notation for ranges of addresses. */
    private static String directHosts(String list) {
        return Stream.of(list.split("[,\\s]+"))
                .map(name -> name.replaceFirst("^\\*?\\.", ""))
                .filter(name -> name.matches("[\\w.*-]+"))
                .map(name -> name + "|*." + name)
                .collect(Collectors.joining("|"));
    }
}
