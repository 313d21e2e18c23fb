package org.chancery.testkit;

import static org.chancery.testkit.ToolLocator.existing;
import static org.chancery.testkit.ToolLocator.hasPrograms;
import static org.chancery.testkit.ToolLocator.program;
import static org.chancery.testkit.ToolLocator.succeeds;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * A program, library or privilege that some tests need in addition to the JDK. Tests declare it with {@link Requires}.
 * Each tool is looked up once per JVM. Thread-safe.
 */
public enum Tool {

    /** {@link #path} is the browser. The system property {@code chancery.chromium} names another one. */
    CHROMIUM("Chromium", "apt-get install chromium-headless-shell fonts-noto-cjk", ToolLocator::chromium),

    /** {@link #path} is the {@code go} command. Use {@link GoCommand} to run it. */
    GO(
            "Go with golang.org/x/mod",
            "apt-get install golang-go golang-golang-x-mod-dev",
            () -> program("go", "/usr/local/go/bin")
                    .filter(go -> GoCommand.libraryRoot().isPresent())),

    /** {@link #path} is the directory that holds {@code initdb} and {@code pg_ctl}. */
    POSTGRESQL("PostgreSQL server", "apt-get install postgresql", ToolLocator::postgresql),

    /** {@link #path} is the {@code node} command. The tests install their packages with npm. */
    NODE("Node.js 26 or newer with npm", "see https://nodejs.org/en/download", ToolLocator::node),

    /** {@link #path} is the {@code age} command, with {@code age-keygen} beside it. */
    AGE("age", "apt-get install age", () -> program("age")),

    BELENIOS("Belenios", "apt-get install belenios-tool", () -> program("belenios-tool")),

    HLEDGER("hledger", "apt-get install hledger", () -> program("hledger")),

    SUMO("SUMO", "apt-get install --no-install-recommends sumo sumo-tools python3-scipy", ToolLocator::sumo),

    /** {@link #path} is the broker. Its command-line clients are on {@code PATH}. */
    MOSQUITTO(
            "Mosquitto",
            "apt-get install mosquitto mosquitto-clients",
            () -> program("mosquitto", "/usr/sbin").filter(broker -> hasPrograms("mosquitto_pub", "mosquitto_sub"))),

    /** {@link #path} is the PKCS#11 library. */
    SOFTHSM(
            "SoftHSM",
            "apt-get install softhsm2",
            () -> existing(
                            "/usr/lib/softhsm/libsofthsm2.so",
                            "/usr/lib64/pkcs11/libsofthsm2.so",
                            "/opt/homebrew/lib/softhsm/libsofthsm2.so")
                    .filter(library -> hasPrograms("softhsm2-util"))),

    OPENSSL("OpenSSL", "apt-get install openssl", () -> program("openssl")),

    SYSTEMD_ANALYZE("systemd-analyze", "apt-get install systemd", () -> program("systemd-analyze")),

    /** {@link #path} is the font. It has rare Chinese characters. */
    RARE_CHARACTER_FONT(
            "BabelStone Han",
            "apt-get install fonts-babelstone-han",
            () -> existing("/usr/share/fonts/truetype/babelstone/BabelStoneHan.ttf")),

    /** {@link #path} is the font. */
    UYGHUR_FONT(
            "UKIJ Tuz",
            "apt-get install fonts-ukij-uyghur",
            () -> existing("/usr/share/fonts/truetype/fonts-ukij-uyghur/UKIJTuz.ttf")),

    /** {@link #path} is {@code pdfsig}; {@code pdftotext} is beside it. */
    POPPLER("Poppler's tools", "apt-get install poppler-utils", () -> program("pdfsig")),

    /** {@link #path} is {@code /proc}. */
    PROCFS(
            "the /proc file system",
            "run the tests on Linux",
            () -> existing("/proc/locks").map(Path::getParent)),

    /** Permission to mount file systems. */
    MOUNT(
            "permission to mount file systems",
            "run the tests as root on Linux",
            () -> program("mount").filter(mount -> succeeds("unshare", "--mount", "true"))),

    /** Simulated hosts, each with its own network namespace, disk and adjustable clock. */
    TEST_HOSTS(
            "network namespaces and loop devices",
            "apt-get install iproute2 nftables vde-switch vde-wirefilter faketime e2fsprogs; run as root on Linux",
            () -> program("ip")
                    .filter(ip -> hasPrograms("nft", "vde_switch", "wirefilter", "faketime", "mkfs.ext4"))
                    .filter(ip -> succeeds("unshare", "--net", "true") && succeeds("losetup", "-f"))),

    DISK_THROTTLING(
            "the cgroup v1 blkio controller",
            "boot Linux with systemd.unified_cgroup_hierarchy=0 and run the tests as root",
            () -> existing("/sys/fs/cgroup/blkio/cgroup.procs").filter(Files::isWritable));

    /** Set by the build for test JVMs. Benchmarks use tools without declaring them. */
    private static final String DECLARATION_REQUIRED = "chancery.tools.declared";

    private final AtomicInteger declarations = new AtomicInteger();
    private final String label;
    private final String installation;
    private final Supplier<Optional<Path>> locator;
    private Optional<Path> location;

    Tool(String label, String installation, Supplier<Optional<Path>> locator) {
        this.label = label;
        this.installation = installation;
        this.locator = locator;
    }

    /** Whether this machine has the tool. */
    public boolean isAvailable() {
        return location().isPresent();
    }

    /**
     * Where the tool is installed.
     *
     * @throws IllegalStateException if it is missing, or if the running test has not declared it with {@link Requires}
     *     and so would fail on a machine without it
     */
    public Path path() {
        if (Boolean.getBoolean(DECLARATION_REQUIRED) && declarations.get() == 0) {
            throw new IllegalStateException("This test uses " + label + ". Add @Requires(Tool." + this + ") to it.");
        }
        return location().orElseThrow(() -> new IllegalStateException(missingMessage()));
    }

    /** Allows {@link #path} until the result is closed. */
    AutoCloseable declare() {
        declarations.incrementAndGet();
        return declarations::decrementAndGet;
    }

    private synchronized Optional<Path> location() {
        if (location == null) {
            location = locator.get();
        }
        return location;
    }

    String missingMessage() {
        return "Needs " + label + " (" + installation + ").";
    }
}
