package org.chancery.demo.office;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.account.DemoCredentials;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.AssuranceLevel;
import org.springframework.security.crypto.password.PasswordEncoder;

/** The demo users: two verified citizens, a clerk in each department, and the supervisory roles. */
public final class DemoAccounts {

    public static final String PASSWORD = DemoCredentials.PASSWORD;

    /** The external task worker, for topics that start with {@code it-}. */
    public static final String WORKER = "worker";

    /** The cookie of a user who takes the guided tour. It holds the number of the tour's case, or {@code new}. */
    static final String TOUR_COOKIE = "chancery-tour";

    /** A demo user, as listed on the login page and in the start-up output. */
    public record DemoUser(String username, String zh, String en, String organisation, Role role, Set<String> groups) {

        public Actor actor() {
            Set<Role> roles = EnumSet.of(role);
            if (ROLES_IMPLYING_CLERK.contains(role)) {
                roles.add(Role.CLERK);
            }
            if (STAFF_WHO_APPLY.contains(username)) {
                roles.add(Role.APPLICANT);
            }
            return new Actor(DemoCredentials.personId(username), organisation, roles, groups);
        }
    }

    public static final List<DemoUser> ALL = List.of(
            new DemoUser("founder", "陈思远", "Chen Siyuan", "public", Role.APPLICANT, Set.of()),
            new DemoUser("buyer", "何雨桐", "He Yutong", "public", Role.APPLICANT, Set.of()),
            new DemoUser("resident", "周晓兰", "Zhou Xiaolan", "public", Role.APPLICANT, Set.of()),
            new DemoUser("resident2", "吴建平", "Wu Jianping", "public", Role.APPLICANT, Set.of()),
            new DemoUser("resident3", "徐文博", "Xu Wenbo", "public", Role.APPLICANT, Set.of()),
            new DemoUser("resident4", "孙雅琴", "Sun Yaqin", "public", Role.APPLICANT, Set.of()),
            new DemoUser("official", "孟凡", "Meng Fan", "office", Role.APPLICANT, Set.of()),
            new DemoUser("bailiff", "武毅", "Wu Yi", "court", Role.APPLICANT, Set.of()),
            clerk("registrar", "王敏", "Wang Min", "amr"),
            clerk("registrar2", "李明", "Li Ming", "amr"),
            new DemoUser("supervisor", "张华", "Zhang Hua", "amr", Role.SUPERVISOR, Set.of("amr")),
            clerk("seal", "赵强", "Zhao Qiang", "seal"),
            clerk("tax", "刘洋", "Liu Yang", "tax"),
            clerk("tax2", "秦朗", "Qin Lang", "tax"),
            clerk("social", "孙丽", "Sun Li", "hrss"),
            clerk("medical", "周杰", "Zhou Jie", "nhsa"),
            clerk("fund", "吴霞", "Wu Xia", "hpf"),
            clerk("fund2", "何静", "He Jing", "hpf"),
            clerk("bank", "郑涛", "Zheng Tao", "bank"),
            new DemoUser("counter", "丁悦", "Ding Yue", "office", Role.CLERK, Set.of("office-counter")),
            new DemoUser("hotline", "许诺", "Xu Nuo", "hotline", Role.CLERK, Set.of("hotline", "hotline-review")),
            new DemoUser("hotline2", "韩雪", "Han Xue", "hotline", Role.CLERK, Set.of("hotline", "hotline-review")),
            new DemoUser("analyst", "林青", "Lin Qing", "office", Role.ANALYST, Set.of()),
            new DemoUser("analyst2", "方圆", "Fang Yuan", "office", Role.ANALYST, Set.of()),
            new DemoUser("trainee", "陆遥", "Lu Yao", "office", Role.ANALYST, Set.of()),
            clerk("trainer", "师文", "Shi Wen", "training"),
            new DemoUser("operator", "马骏", "Ma Jun", "office", Role.PROCESS_OPERATOR, Set.of()),
            new DemoUser("city", "宋岩", "Song Yan", "city", Role.CITY_OPERATOR, Set.of("city")),
            new DemoUser("city2", "叶澜", "Ye Lan", "city", Role.CITY_OPERATOR, Set.of("city")),
            clerk("environment", "曹清", "Cao Qing", "ecology"),
            clerk("inspector", "邓峰", "Deng Feng", "facilities"),
            clerk("land", "杨帆", "Yang Fan", "land"),
            clerk("land2", "朱琳", "Zhu Lin", "land"),
            clerk("archivist", "秦川", "Qin Chuan", "archive"),
            clerk("reviewer", "郑平", "Zheng Ping", "justice"),
            clerk("judge", "包正", "Bao Zheng", "court"),
            new DemoUser("policy", "冯洁", "Feng Jie", "policy", Role.CLERK, Set.of("policy", "policy-secrecy")),
            new DemoUser("policy2", "蒋毅", "Jiang Yi", "policy", Role.CLERK, Set.of("policy-legal", "policy-head")),
            clerk("finance", "钱程", "Qian Cheng", "fin"),
            clerk("finance2", "金玉", "Jin Yu", "fin"),
            clerk("industry", "石磊", "Shi Lei", "industry"),
            clerk("expert", "顾明", "Gu Ming", "expert"),
            clerk("expert2", "苏瑾", "Su Jin", "expert"),
            clerk("expert3", "梁川", "Liang Chuan", "expert"),
            clerk("expert4", "谢岚", "Xie Lan", "expert"),
            clerk("expert5", "邵恒", "Shao Heng", "expert"),
            clerk("expert6", "尹桐", "Yin Tong", "expert"),
            clerk("regulator", "严正", "Yan Zheng", "regulator"),
            clerk("regulator2", "纪宁", "Ji Ning", "regulator"),
            clerk("trading", "贾公", "Jia Gong", "trading"),
            clerk("audit", "白洁", "Bai Jie", "audit"),
            new DemoUser("auditor", "何静", "He Jing", "audit", Role.AUDITOR, Set.of()),
            clerk("doctor", "林清", "Lin Qing", "hospital"),
            clerk("doctor2", "华仁", "Hua Ren", "hospital"),
            clerk("data", "舒畅", "Shu Chang", "data"),
            clerk("data2", "安然", "An Ran", "data"),
            clerk("identity", "任真", "Ren Zhen", "identity"),
            clerk("identity2", "甄实", "Zhen Shi", "identity"),
            clerk("civil", "温婉", "Wen Wan", "civil"),
            clerk("approval", "孔捷", "Kong Jie", "approval"),
            clerk("approval2", "严谨", "Yan Jin", "approval"),
            clerk("secretary", "文静", "Wen Jing", "consortium"),
            new DemoUser("nodes", "程远", "Cheng Yuan", "consortium", Role.CLERK, Set.of("consortium-ops")),
            delegate("delegate", "江涛", "Jiang Tao", "office"),
            delegate("delegate2", "于晴", "Yu Qing", "tax"),
            delegate("delegate3", "范宁", "Fan Ning", "bank"),
            new DemoUser("officer", "沈宁", "Shen Ning", "office", Role.DATA_OFFICER, Set.of()),
            new DemoUser("officer2", "罗岚", "Luo Lan", "office", Role.DATA_OFFICER, Set.of()),
            new DemoUser("admin", "高远", "Gao Yuan", "office", Role.ADMINISTRATOR, Set.of()),
            new DemoUser("admin2", "唐悦", "Tang Yue", "office", Role.ADMINISTRATOR, Set.of()));

    /** The identity numbers with which the citizens are verified. */
    private static final Map<String, String> IDENTIFIERS = Map.of(
            "founder",
            "650102199003074516",
            "buyer",
            "650102199208154026",
            "resident",
            "65010219900307708X",
            "resident2",
            "650102199003077098",
            "resident3",
            "650102199003077100",
            "resident4",
            "650102199003077119");

    /** Reserved by RFC 2606, so that no mail reaches a real person. */
    private static final String MAIL_DOMAIN = "@example.org";

    private static final Set<Role> ROLES_IMPLYING_CLERK = Set.of(Role.SUPERVISOR, Role.CITY_OPERATOR);

    private static final Set<String> STAFF_WHO_APPLY = Set.of("trainee");

    private DemoAccounts() {}

    /** @throws NoSuchElementException if there is no such demo user */
    public static DemoUser user(String username) {
        return ALL.stream()
                .filter(user -> user.username().equals(username))
                .findFirst()
                .orElseThrow();
    }

    private static DemoUser clerk(String username, String zh, String en, String department) {
        return new DemoUser(username, zh, en, department, Role.CLERK, Set.of(department));
    }

    private static DemoUser delegate(String username, String zh, String en, String member) {
        return new DemoUser(username, zh, en, "council", Role.CLERK, Set.of("council", "council-" + member));
    }

    /** Returns the accounts. Their pseudonyms are the same on every node. */
    public static List<UserAccount> accounts(PasswordEncoder encoder) {
        // Share one hash: separate salts would take seconds and cannot protect a public password.
        String hash = encoder.encode(PASSWORD);
        List<UserAccount> accounts = new ArrayList<>();
        for (DemoUser user : ALL) {
            Map<String, String> names = Map.of("zh", user.zh(), "en", user.en());
            UserAccount account = UserAccount.of(user.actor(), user.username(), names, hash);
            String number = IDENTIFIERS.getOrDefault(user.username(), "");
            AssuranceLevel assurance = number.isEmpty() ? AssuranceLevel.LOW : AssuranceLevel.HIGH;
            String email = user.actor().roles().contains(Role.APPLICANT) ? user.username() + MAIL_DOMAIN : "";
            accounts.add(account.with(new UserAccount.Profile(names, assurance, number, Optional.empty(), email)));
        }
        Actor worker = new Actor(DemoCredentials.personId(WORKER), "it", Set.of(), Set.of("it-worker"));
        accounts.add(UserAccount.of(worker, WORKER, Map.of("zh", "演示程序", "en", "Demo worker"), hash));
        return accounts;
    }
}
