package dev.quorate.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The logs are those of rclone 1.60 and 1.73 with MinIO, shortened. */
class RcloneLogTest {

    @Test
    void takesTheLastEntryWithoutTimeAndRequestIds() {
        assertThat(RcloneLog.cause("""
                        2026/12/26 19:15:11 ERROR : a.changes.320: Post request rcat error: XMinioStorageFull: Storage is full.
                        \tstatus code: 507, request id: 18F4E3B375BD0927, host id: c4c3b5fb/f93+a8=
                        2026/12/26 19:15:11 Failed to rcat: XMinioStorageFull: Storage is full.
                        \tstatus code: 507, request id: 18F4E3B375BD0927, host id: c4c3b5fb/f93+a8=
                        """)).isEqualTo("XMinioStorageFull: Storage is full. status code: 507");
    }

    @Test
    void readsTheLogOfNewerReleases() {
        assertThat(
                        RcloneLog.cause(
                                "2026/12/26 19:18:15 CRITICAL: Failed to create file system for \"s3:b/p\": operation error S3: "
                                        + "HeadObject, https response error StatusCode: 0, RequestID: , HostID: , connection refused\n"))
                .isEqualTo("operation error S3: HeadObject, https response error StatusCode: 0, connection refused");
    }

    @Test
    void keepsACauseOnTheNextLine() {
        assertThat(RcloneLog.cause("""
                        2026/12/26 19:18:27 Failed to copy: RequestError: send request failed
                        caused by: dial tcp 127.0.0.1:9000: connect: connection refused
                        """))
                .isEqualTo(
                        "RequestError: send request failed caused by: dial tcp 127.0.0.1:9000: connect: connection refused");
    }

    @Test
    void passesOverEntriesThatOnlyCount() {
        assertThat(RcloneLog.cause("""
                        2026/12/26 19:18:39 ERROR : a.db: Couldn't delete: AccessDenied
                        2026/12/26 19:18:39 ERROR : Attempt 1/1 failed with 2 errors and: failed to delete 1 files
                        2026/12/26 19:18:39 Failed to delete with 2 errors: last error was: failed to delete 1 files
                        """)).isEqualTo("a.db: Couldn't delete: AccessDenied");
    }

    @Test
    void findsDamagedFilesUnlessSomethingElseHasFailed() {
        String damaged = """
                2026/12/29 07:17:59 ERROR : a.db: Failed to copy: failed to open source object: file is too short to be encrypted
                2026/12/29 07:17:59 ERROR : b.db: Failed to copy: failed to authenticate decrypted block - bad password?
                2026/12/29 07:17:59 NOTICE: Failed to copy with 2 errors: last error was: failed to authenticate decrypted block - bad password?
                """;

        assertThat(RcloneLog.damagedFiles(damaged)).containsOnlyKeys("a.db", "b.db");
        assertThat(RcloneLog.damagedFiles(
                        "2026/12/29 07:17:58 ERROR : c.db: Failed to copy: connection refused\n" + damaged))
                .isEmpty();
    }

    @Test
    void findsAFileThatCompressStoredAsItIsAndThatIsTooShort() {
        String log = """
                2026/12/29 17:25:01 ERROR : a.db.gz: corrupted on transfer: sizes differ 27248 vs 13624
                2026/12/29 17:25:01 Failed to copy: corrupted on transfer: sizes differ 27248 vs 13624
                """;

        assertThat(RcloneLog.damagedFiles(log)).containsOnlyKeys("a.db.gz");
    }

    @Test
    void cutsALongCause() {
        assertThat(RcloneLog.cause("Failed to copy: Bad Gateway: <html>" + "<p>a proxy's page</p>\n".repeat(5000)))
                .startsWith("Bad Gateway: <html>")
                .hasSizeLessThanOrEqualTo(500);
    }

    @Test
    void keepsTextThatIsNoLog() {
        assertThat(RcloneLog.cause("panic: no memory\n\n  at main\n")).isEqualTo("panic: no memory at main");
        assertThat(RcloneLog.cause("\n")).isEmpty();
    }
}
