# Helpers that create GlusterFS certificates under $PKI.
PKI=${PKI:-$E2E_DISK/pki}
SSL_DIRECTORY=$(dirname "$(grep -aho '/[/a-z]*/glusterfs[.]pem' /usr/lib/*/glusterfs/*/rpc-transport/socket.so)")
authority() { # NAME
    mkdir -p "$PKI"
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj "/CN=$1" \
        -keyout "$PKI/$1.key" -out "$PKI/$1.pem" 2>/dev/null || fail "authority $1"
}
certificate() { # DIRECTORY CA [NAME [OPTIONS...]]
    local folder=$1 authority=$2 name=${3:-${1##*/}}; shift 3 2>/dev/null || shift 2
    mkdir -p "$folder"
    openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$name" -keyout "$folder/glusterfs.key" 2>/dev/null |
        openssl x509 -req -days 30 "$@" -CA "$PKI/$authority.pem" -CAkey "$PKI/$authority.key" -CAcreateserial -out "$folder/glusterfs.pem" 2>/dev/null ||
        fail "certificate $folder"
    cp "$PKI/ours.pem" "$folder/glusterfs.ca"
}
# Installs a certificate for the GlusterFS processes in this mount namespace.
use_certificate() { # DIRECTORY
    cp -a "$SSL_DIRECTORY/." "$1" && mount --bind "$1" "$SSL_DIRECTORY" || fail "the folder of certificates"
}
