package dev.catamaran.it.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.impl.classic.BasicHttpClientResponseHandler;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;

/** The baseline: publishes a source's configs from forms that were encoded beforehand. */
final class BarePublishes {

    private static final ContentType FORM =
            ContentType.APPLICATION_FORM_URLENCODED.withCharset(UTF_8);

    private BarePublishes() {}

    static double perSecond(ConfigNacos source, ConfigNacos target, int parallel) throws Exception {
        String token = target.logIn(target.admin(), target.password()).get("Authorization");
        ExecutorService threads = Executors.newFixedThreadPool(parallel);
        try (CloseableHttpClient http =
                HttpClients.custom()
                        .setConnectionManager(
                                PoolingHttpClientConnectionManagerBuilder.create()
                                        .setMaxConnPerRoute(parallel)
                                        .build())
                        .build()) {
            List<Callable<String>> publishes = new ArrayList<>();
            for (byte[] form : forms(source)) {
                HttpPost post = new HttpPost(target.url() + "/nacos/v1/cs/configs");
                post.setHeader("Authorization", token);
                post.setEntity(new ByteArrayEntity(form, FORM));
                publishes.add(() -> http.execute(post, new BasicHttpClientResponseHandler()));
            }
            long start = System.nanoTime();
            List<Future<String>> answers = threads.invokeAll(publishes);
            double seconds = (System.nanoTime() - start) / 1e9;
            for (Future<String> answer : answers) {
                assertThat(answer.get()).isEqualTo("true");
            }
            return publishes.size() / seconds;
        } finally {
            threads.shutdownNow();
        }
    }

    private static List<byte[]> forms(ConfigNacos source) throws SQLException {
        Map<String, String> columns =
                Map.of(
                        "tenant",
                        "tenant_id",
                        "group",
                        "group_id",
                        "dataId",
                        "data_id",
                        "content",
                        "content",
                        "type",
                        "type",
                        "desc",
                        "c_desc",
                        "appName",
                        "app_name",
                        "config_tags",
                        "tags");
        String sql =
                "SELECT *, (SELECT GROUP_CONCAT(tag_name) FROM config_tags_relation r"
                        + " WHERE r.id = c.id) AS tags FROM config_info c";
        List<byte[]> forms = new ArrayList<>();
        try (Connection connection = source.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            while (row.next()) {
                List<String> fields = new ArrayList<>();
                for (Map.Entry<String, String> column : columns.entrySet()) {
                    String value = row.getString(column.getValue());
                    if (value != null) {
                        fields.add(column.getKey() + "=" + escaped(value));
                    }
                }
                forms.add(String.join("&", fields).getBytes(UTF_8));
            }
        }
        return forms;
    }

    private static String escaped(String value) {
        return value.replace("%", "%25").replace("&", "%26").replace("+", "%2B");
    }
}
