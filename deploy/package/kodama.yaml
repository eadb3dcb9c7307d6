# Kodama's configuration. /usr/share/doc/kodama/docs/reference/settings.md lists all settings and their defaults.
# After a change, check the file and restart the service:
#
#   sudo kodama check-config /etc/kodama/kodama.yaml
#   sudo systemctl restart kodama

data:
  dir: /var/lib/kodama

http:
  port: 8080
  # The URL that users open. It is used in invitation and password reset links.
  # public-url: https://chat.example.com
  #
  # For HTTPS, choose one of the following. See /usr/share/doc/kodama/docs/install/https.md.
  # 1. An automatic certificate from Let's Encrypt. Set the port above to 443, and open ports 80 and 443.
  # acme-domain: chat.example.com
  # 2. A reverse proxy on this machine, such as Nginx or Caddy.
  # host: 127.0.0.1
  # trusted-proxies: 127.0.0.1
  # 3. Your own certificate. Set the port above to 443. A renewed certificate is reloaded automatically.
  # tls-certificate: /etc/kodama/fullchain.pem
  # tls-key: /etc/kodama/privkey.pem

# A nightly backup of the database, the keys and the files, in /var/lib/kodama/backups by default.
# To use another disk, remove the # before "dir" and give the service write access to the directory:
#
#   sudo install -d -o kodama -g kodama -m 700 /mnt/backup
#   sudo mkdir -p /etc/systemd/system/kodama.service.d
#   printf '[Service]\nReadWritePaths=-/mnt/backup\n' | sudo tee /etc/systemd/system/kodama.service.d/backup.conf
#   sudo systemctl daemon-reload
#   sudo kodama check-config /etc/kodama/kodama.yaml
#   sudo systemctl restart kodama
#
# To restore a backup, see /usr/share/doc/kodama/docs/install/debian.md.
backup:
  at: "03:30"
  # dir: /mnt/backup
  keep: 14 days

# Calls between different networks need a TURN relay. To run one on this machine: sudo kodama-relay enable HOST

# Email, for invitations and password resets. KODAMA_MAIL_PASSWORD_FILE names a file with the password.
# mail:
#   host: smtp.example.com
#   username: chat@example.com
#   from: chat@example.com
