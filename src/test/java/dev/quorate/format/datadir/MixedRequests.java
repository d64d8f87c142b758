package dev.quorate.format.datadir;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends every kind of write to etcd's JSON gateway. Many are refused or fail, and many look alike. */
final class MixedRequests {

    private static final Pattern REVISION = Pattern.compile("\"revision\":\\s*\"(\\d+)\"");
    private static final Pattern TOKEN = Pattern.compile("\"token\":\\s*\"([^\"]+)\"");
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String authority;
    private final Random random;
    private final Random access;
    private final boolean onlyConditional;
    private final Map<String, Long> modified = new HashMap<>();
    private volatile String rootToken = "";
    private volatile String otherToken = "";
    private volatile long revision = 1;

    /** @param onlyConditional whether all writes are transactions, as those of Kubernetes */
    MixedRequests(String authority, long seed, boolean onlyConditional) {
        this.authority = authority;
        this.random = new Random(seed);
        this.access = new Random(~seed);
        this.onlyConditional = onlyConditional;
    }

    void write() throws IOException, InterruptedException {
        String key = "key" + random.nextInt(random.nextBoolean() ? 4 : 200);
        String value =
                random.nextBoolean() ? "v" + random.nextInt(2) : (random.nextLong() + " ").repeat(random.nextInt(300));
        String put = "'key':'%s','value':'%s'".formatted(encoded(key), encoded(value));
        String range = "'key':'%s','range_end':'%s'".formatted(encoded(key), encoded(key + "3"));
        int lease = 1 + random.nextInt(4);
        switch (onlyConditional ? 0 : random.nextInt(16)) {
            case 0, 1, 2 -> update(key, put);
            case 3 -> send("kv/put", "{%s,'lease':%d}".formatted(put, lease));
            case 4 -> send("kv/put", "{'key':'%s','ignore_value':true}".formatted(encoded(key)));
            case 5 -> send("kv/put", "{%s,'ignore_lease':true}".formatted(put));
            case 6 -> send("kv/deleterange", "{%s}".formatted(range));
            case 7 -> send(random.nextBoolean() ? "lease/grant" : "lease/revoke", "{'ID':%d,'TTL':2}".formatted(lease));
            case 8 ->
                send(
                        "kv/txn",
                        "{'success':[{'request_put':{%s}},{'request_range':{%s,'revision':%d}}]}"
                                .formatted(put, range, 1 + random.nextLong(revision + 5)));
            case 9 ->
                send(
                        "kv/txn",
                        "{'success':[{'request_txn':{'success':[{'request_put':{%s}}]}},{'request_put':{'key':'%s'}}]}"
                                .formatted(put, encoded("other" + key)));
            case 10 ->
                send(
                        "kv/txn",
                        "{'compare':[{'target':'VERSION','key':'%s','version':0}],'success':[{'request_put':{%s}}],'failure':[{'request_delete_range':{%s}}]}"
                                .formatted(encoded(key), put, range));
            case 11 -> send("kv/put", "{%s}".formatted(put), otherToken);
            default -> send("kv/put", "{%s}".formatted(put));
        }
    }

    /** Changes a user, a role or a lease. Few names are used, so many requests fail or undo each other. */
    void administer() throws IOException, InterruptedException {
        String user = "user" + access.nextInt(2);
        String role = "role" + access.nextInt(2);
        String range = "'key':'%s','range_end':'%s'"
                .formatted(encoded("k"), encoded(List.of("", "a", "z").get(access.nextInt(3))));
        String token = List.of(rootToken, rootToken, otherToken, "").get(access.nextInt(4));
        switch (access.nextInt(14)) {
            case 0, 1 ->
                send(
                        "auth/user/add",
                        "{'name':'%s','password':'a','options':{'no_password':%b}}"
                                .formatted(user, access.nextInt(4) == 0),
                        token);
            case 2 -> send("auth/user/delete", "{'name':'%s'}".formatted(user), token);
            case 3 -> send("auth/user/changepw", "{'name':'%s','password':'b'}".formatted(user), token);
            case 4 -> send("auth/user/grant", "{'user':'%s','role':'%s'}".formatted(user, role), token);
            case 5 -> send("auth/user/revoke", "{'name':'%s','role':'%s'}".formatted(user, role), token);
            case 6, 7 -> send("auth/role/add", "{'name':'%s'}".formatted(role), token);
            case 8 -> send("auth/role/delete", "{'role':'%s'}".formatted(role), token);
            case 9, 10 ->
                send(
                        "auth/role/grant",
                        "{'name':'%s','perm':{'permType':%d,%s}}".formatted(role, access.nextInt(3), range),
                        token);
            case 11 -> send("auth/role/revoke", "{'role':'%s',%s}".formatted(role, range), token);
            default ->
                send(
                        access.nextBoolean() ? "lease/grant" : "lease/revoke",
                        "{'ID':%d,'TTL':60}".formatted(access.nextInt(-1, 5)),
                        token);
        }
    }

    private void update(String key, String put) throws IOException, InterruptedException {
        long expected = random.nextInt(5) == 0 ? random.nextLong(revision + 2) : modified.getOrDefault(key, 0L);
        String response = send(
                "kv/txn",
                "{'compare':[{'target':'MOD','key':'%s','mod_revision':%d}],'success':[{'request_put':{%s}}]}"
                        .formatted(encoded(key), expected, put));
        if (response.contains("succeeded")) {
            modified.put(key, revision);
        }
    }

    void put(String key, String value) throws IOException, InterruptedException {
        send("kv/put", "{'key':'%s','value':'%s'}".formatted(encoded(key), encoded(value)));
    }

    /** Does not wait until the old revisions are removed. */
    void compact(int behind) throws IOException, InterruptedException {
        send("kv/compaction", "{'revision':%d}".formatted(Math.max(1, revision - behind)));
    }

    void deleteAll() throws IOException, InterruptedException {
        send("kv/deleterange", "{'key':'AA==','range_end':'AA=='}");
    }

    void defragment() throws IOException, InterruptedException {
        send("maintenance/defragment", "{}");
    }

    void alarm(boolean raised) throws IOException, InterruptedException {
        send(
                "maintenance/alarm",
                "{'action':'%s','memberID':1,'alarm':'NOSPACE'}".formatted(raised ? "ACTIVATE" : "DEACTIVATE"));
    }

    /** The user {@code other} may write nothing. */
    void enableAuthentication() throws IOException, InterruptedException {
        send("auth/user/add", "{'name':'root','password':'secret'}");
        send("auth/user/add", "{'name':'other','password':'secret'}");
        send("auth/role/add", "{'name':'root'}");
        send("auth/user/grant", "{'user':'root','role':'root'}");
        send("auth/enable", "{}");
        logIn();
    }

    void disableAuthentication() throws IOException, InterruptedException {
        send("auth/disable", "{}");
        logIn();
    }

    void logIn() throws IOException, InterruptedException {
        rootToken = token("root");
        otherToken = token("other");
    }

    private String token(String user) throws IOException, InterruptedException {
        Matcher token =
                TOKEN.matcher(send("auth/authenticate", "{'name':'%s','password':'secret'}".formatted(user), ""));
        return token.find() ? token.group(1) : "";
    }

    private String send(String path, String json) throws IOException, InterruptedException {
        return send(path, json, rootToken);
    }

    private String send(String path, String json, String token) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://" + authority + "/v3/" + path))
                .timeout(Duration.ofSeconds(30))
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
        if (!token.isEmpty()) {
            request.header("Authorization", token);
        }
        String response =
                HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
        Matcher found = REVISION.matcher(response);
        if (found.find()) {
            revision = Long.parseLong(found.group(1));
        }
        return response;
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
