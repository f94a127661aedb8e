#!/bin/bash
# Runs an example of nacos-docker: cluster-embedded, cluster-hostname, cluster-ip or standalone-derby. Its file is
# DIR/catamaran-it/EXAMPLE.yaml, and its servers' variables are in DIR/env/nacos.env.
. "$(dirname "$0")/common.sh"

project=$dir/catamaran-it
file=$project/$example.yaml

copy_example() {
    local settings=$SETTINGS
    cp -r "$NACOS_DOCKER/$from/example" "$project"
    cp -r "$NACOS_DOCKER/$from/env" "$dir"
    echo MYSQL_ALLOW_EMPTY_PASSWORD=yes >"$dir/env/mysql.env"
    sed -Ei "s|image: nacos/nacos-server.*|image: $(image "$from")|
        s#image: (nacos/nacos-|example/)mysql.*#image: $MYSQL_IMAGE#
        /^    build:/,/dockerfile:/d; s|\"mysqladmin\".*|\"true\" ]|; /^  prometheus:/,\$d; s|\"3306:3306\"|\"127.0.0.1::3306\"|
        s|^( *)- ../env/nacos-.*|&\n\1- ../env/nacos.env|
        s|^( *)container_name: nacos-standalone.*|&\n\1env_file: ../env/nacos.env|" "$file"
    # Nacos 1.4.3 does not start under a host name without a dot, such as the container's ID
    [ "$from" != 1.4.3 ] || sed -Ei 's|^( *)container_name: nacos-standalone.*|&\n\1hostname: nacos.test|' "$file"
    # a changed variable gives a new container, so the manual asks for a volume
    ! has restart || sed -Ei 's|^( *)- ./cluster-logs/(nacos.):.*|&\n\1- ./data/\2:/home/nacos/data|' "$file"
    if reads_custom_properties && grep -q custom.properties "$file"; then
        mkdir -p "$project/init.d"
        tr ' ' '\n' <<<" $settings" >>"$project/init.d/custom.properties"
        settings=
    else
        sed -i /custom.properties/d "$file"
    fi
    server_variables "$settings" >"$dir/env/nacos.env"
    [[ $example = @(standalone-derby|cluster-embedded) ]] || echo SPRING_DATASOURCE_PLATFORM=mysql >>"$dir/env/nacos.env"
    # Without the cache, a cluster on Derby reads the permissions through raft for every heartbeat. Two cores
    # cannot keep up with that, and live instances expire before the upgrade has begun.
    [ "$example" != cluster-embedded ] || echo NACOS_AUTH_CACHE_ENABLE=true >>"$dir/env/nacos.env"
}

up() {
    local n
    start_engine
    if ! is_given; then
        mkdir -p "$dir/node/.docker/cli-plugins"
        ln -s "$(run sh -c 'command -v docker-compose')" "$dir/node/.docker/cli-plugins/"
    fi
    load_catamaran_image
    load_nacos_images
    copy_example
    if [ "$example" = standalone-derby ]; then
        run docker compose -f "$file" up -d
        run "$here/nacos-users.sh" 127.0.0.1:8848
        return
    fi
    if [ "$example" != cluster-embedded ]; then
        load_mysql_image
        run docker compose -f "$file" up -d mysql
        fill_database run docker exec -i mysql
    fi
    run docker compose -f "$file" up -d
    for n in 1 2 3; do await_server "nacos$n" run docker exec "nacos$n"; done
    [ "$example" = cluster-embedded ] || return 0
    run "$here/nacos-users.sh" 127.0.0.1:8848
    for n in 1 2 3; do
        wait_for "nacos$n to cache the users" run docker exec "nacos$n" \
            curl -fsm 20 -o /dev/null 127.0.0.1:8848/nacos/v1/auth/users/login -d 'username=nacos&password=test-password'
    done
}

main
