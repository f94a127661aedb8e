# Makes an old release fail at its start on upgraded data, where it would serve outdated instances.
# shellcheck shell=bash

# block_old_releases PID: runs in the home, as the server's user.
block_old_releases() {
    local term=data/naming/meta.properties rule=data/tps/CONFIG_PUSH_COUNT
    [ "$1" != 0 ] || { echo result=NOT_RUNNING; return; }
    # Nacos up to 2.1 reads its term from this file, and fails if it is a folder.
    [ ! -f $term ] || mv $term $term.before-upgrade
    mkdir -p $term
    cat >$term/README <<END
Catamaran has upgraded this data. An old Nacos would serve outdated instances from it, so this folder
makes that release fail at its start. Start the upgraded release instead. To return a single server
to its old release, use catamaran upgrade rollback.
END
    # Under its old settings, a later single server lacks the writes since its last snapshot. Nacos 2.5
    # fails on a rule that is no JSON, whereas the upgraded settings have moved the rules elsewhere.
    # A server that still reads the default folder has created data/connection.
    if [ -d data/upgraded-rules ] && [ ! -d data/connection ]; then
        mkdir -p data/tps
        echo 'Catamaran_has_upgraded_this_data: start the upgraded release, with its settings.' >$rule
    fi
    echo result=RELOADED
}
