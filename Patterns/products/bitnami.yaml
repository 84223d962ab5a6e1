product: bitnami
images: ['bitnami/{app}', 'bitnamilegacy/{app}']
data:
  - {path: /bitnami, uid: 1001}
  - {path: /opt/bitnami, uid: 1001, read: true, note: the program; a few images keep data below it}
